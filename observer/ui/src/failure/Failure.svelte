<!-- Accompanies the sequence diagram of a failure in a user's program. It shows the path of a lost value, or the log
     and the source line. -->
<script lang="ts">
    import MergedLog from '../log/MergedLog.svelte';
    import type { Session } from '../model/session.svelte';
    import type { Incident } from '../wire/gen/incident_pb';
    import FinalReads from './FinalReads.svelte';
    import Source from './Source.svelte';
    import ValuePath from './ValuePath.svelte';

    interface Props {
        session: Session;
        incident: Incident;
        step: number; // The selected step, counted from 1.
        at: number;
        onopen: (incident: Incident) => void;
        onjump: (event: number) => void;
    }
    let { session, incident, step, at, onopen, onjump }: Props = $props();

    let showsSource = $state(false);
    const nameOf = (node: number): string => session.labelOf(node);
    const lost = $derived(incident.evidence?.lostValue);
    const culprit = $derived(incident.evidence?.culprit ?? 0);
    const earlierStep = $derived(lost ? undefined : incident.steps.slice(0, -1)[step - 1]?.event);
    const sourceEvent = $derived(earlierStep ?? culprit);
    const examples = $derived(session.incidents?.incidents.filter(({ evidence }) => evidence?.lostValue) ?? []);
    const next = $derived(examples[examples.findIndex(({ id }) => id === incident.id) + 1] ?? examples[0]);
    const marks = $derived(
        incident.steps.map(({ event, atNs, sentence }, i) => ({
            event,
            ns: atNs,
            node: 0,
            kind: 'event' as const,
            text: sentence,
            n: i + 1,
        })),
    );
    const until = $derived((lost && culprit) || (earlierStep ?? incident.steps.at(-1)?.event ?? 0));
</script>

<section class="failure" class:lost aria-label="Evidence">
    {#if lost}
        <header>
            <p>
                {#if lost.followed}This is the path of {lost.value}. A line joins two nodes that exchanged messages.
                {:else}Orrery cannot tell which messages carried {lost.value}.{/if}
            </p>
            <button class="b" type="button" onclick={() => (showsSource = !showsSource)}
                >{showsSource ? 'Show the path' : 'Show log and source'}</button
            >
            {#if next && examples.length > 1}<button class="b" type="button" onclick={() => onopen(next)}
                    >Next lost value</button
                >{/if}
        </header>
    {/if}
    {#if lost && !showsSource}
        <ValuePath {incident} {lost} nodes={session.lanes.slice(1, -2)} {at} {nameOf} />
        <header>
            <h2>Final reads</h2>
            <p>
                Each column is a value, and red cells are missing.{lost.values.length < lost.total
                    ? ` Only ${lost.values.length} values are shown.`
                    : ''}
            </p>
        </header>
        <FinalReads {lost} {nameOf} />
    {:else}
        {#key incident.id}
            <div class="panels">
                <div>
                    <header><h2>Log of all nodes</h2></header>
                    <MergedLog {session} {onjump} {until} rows={60} {marks} />
                </div>
                {#if sourceEvent}<div>
                        {#key sourceEvent}<Source {session} event={sourceEvent} />{/key}
                    </div>{/if}
            </div>
        {/key}
    {/if}
</section>

<style>
    .failure,
    .panels > div {
        display: flex;
        flex: 1 1 0;
        flex-direction: column;
        gap: 6px;
        min-width: 0;
        min-height: 0;
    }
    .failure {
        padding: 10px 24px 8px;
    }
    .failure:not(.lost) {
        flex-grow: 0.62;
        order: 1;
        border-top: 1px solid var(--line);
    }
    .panels {
        display: flex;
        flex: 1;
        gap: 24px;
        min-height: 0;
    }
    .failure .panels :global(.mergedlog) {
        font-size: 13px;
    }
    .failure :global(header) {
        display: flex;
        gap: 4px 12px;
        align-items: baseline;
    }
    .failure :global(h2) {
        font: 500 15px/1.3 var(--sans);
    }
    .failure :global(header p) {
        flex: 1;
        overflow: hidden;
        color: var(--ink-3);
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    @media (max-width: 899px) {
        .failure,
        .failure:not(.lost),
        .panels > div {
            flex: none;
        }
        .failure {
            padding-inline: 16px;
        }
        .failure :global(header) {
            flex-wrap: wrap;
        }
        .failure :global(header p) {
            flex-basis: 100%;
            white-space: normal;
        }
        .panels {
            flex-direction: column;
        }
        .panels > div {
            height: 320px;
        }
    }
</style>
