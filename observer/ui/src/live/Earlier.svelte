<!-- Lists all incidents except the selected one, newest first. Client requests come last, so that they do not push
     the faults out of view. -->
<script lang="ts">
    import { grouped, many, unbroken } from '../model/format';
    import {
        Incident_Kind as Kind,
        Incident_State as State,
        type Incident,
        type Incidents,
    } from '../wire/gen/incident_pb';

    interface Props {
        all: Incidents;
        open: Incident | undefined;
        heading?: string;
        originNs?: number; // Times are counted from here.
        onopen: (incident: Incident) => void;
    }
    let { all, open, heading, originNs = 0, onopen }: Props = $props();

    // A violation's account lists requests that this count does not know about.
    const unlisted = $derived(all.incidents.some(({ evidence }) => evidence) ? 0 : all.unlistedRequests);
    const recentRequests = 2; // The number of client requests that are listed at first.
    let expanded = $state(false);
    const others = $derived(all.incidents.filter(({ id }) => id !== open?.id).sort((a, b) => b.atNs - a.atNs));
    const requests = $derived(others.filter(({ kind }) => kind === Kind.REQUEST));
    const older = $derived(expanded ? [] : requests.slice(recentRequests));
    const listed = $derived([
        ...others.filter(({ kind }) => kind !== Kind.REQUEST),
        ...requests.slice(0, requests.length - older.length),
    ]);
    const title = $derived(
        open && (open.evidence || others.some(({ atNs }) => atNs > open.atNs)) ? 'Also in this run' : 'Earlier',
    );
    // Prefix each incident with its cause, because different faults often have the same outcome, such as a new leader.
    const causePrefix = ({ kind, label }: Incident): string =>
        kind === Kind.FAULT || kind === Kind.REPAIR ? `${label}: ` : '';
</script>

{#if others.length > 0 || unlisted > 0}
    <section class="earlier" aria-label="Other incidents">
        <h2>{heading ?? title}</h2>
        <ul>
            {#each listed as incident, i (incident.id)}
                {#if i > 0 && incident === requests[0]}<li class="qq">Client requests</li>{/if}
                <li>
                    <button type="button" onclick={() => onopen(incident)}>
                        <span class="qq">{(Math.max(0, incident.atNs - originNs) / 1e9).toFixed(1)} s</span>
                        <span class:badtext={incident.state === State.BLOCKED || incident.state === State.FAILED}
                            >{causePrefix(incident)}{unbroken(incident.headline)}.</span
                        >
                        <span class="qq" aria-hidden="true">›</span>
                    </button>
                </li>
            {/each}
            {#if older.length > 0}<li>
                    <button type="button" onclick={() => (expanded = true)}
                        ><span></span>Show {many(older.length, 'older request')}</button
                    >
                </li>{/if}
            {#if unlisted > 0}<li class="qq">
                    Requests that are not listed: {grouped(unlisted)} ({grouped(all.unlistedFailures)} failed)
                </li>{/if}
            {#if all.discarded > 0}<li class="qq">
                    Older incidents that are no longer kept: {grouped(all.discarded)}
                </li>{/if}
        </ul>
    </section>
{/if}
