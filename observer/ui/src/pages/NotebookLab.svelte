<!-- What the learner has finished or begun in one lab. It shows nothing for a lab that they have not worked on. -->
<script lang="ts">
    import { many } from '../model/format';
    import type { Session } from '../model/session.svelte';
    import { findItem, itemsOf, overviewHref } from '../path/items';
    import LabMeter from '../path/LabMeter.svelte';
    import { isDone, isOpen, Kind, State } from '../path/path';
    import { isStarted } from '../path/started';
    import { browserRecord } from '../progress/record';
    import Icon from '../shell/Icon.svelte';
    import type { ChecklistItem } from '../wire/gen/checklist_pb';
    import type { Lab } from '../wire/gen/lab_pb';

    let { session, lab }: { session: Session; lab: Lab } = $props();

    function describeUnfinished(item: ChecklistItem): string {
        const { kind, id, name } = item;
        const answers = browserRecord.keys('answer').filter((key) => key.startsWith(`answer ${name} `));
        const answered = answers.filter((key) => browserRecord.get(key)).length;
        const streak = Number(browserRecord.get(`streak ${id}`));
        if (kind === Kind.GUIDE) return answered > 0 ? `${many(answered, 'prediction')} made` : '';
        if (streak > 0) return `${streak} in a row`;
        return isStarted(item) ? 'Started' : '';
    }

    const all = $derived(session.checklists.find((checklist) => checklist.lab === lab.name)?.items ?? []);

    /** A guide has too many challenges for a row each. */
    function describeChallenges(): string {
        const challenges = all.filter(({ kind }) => kind === Kind.CHALLENGE);
        if (challenges.every(isOpen)) return '';
        return `${challenges.filter(isDone).length} of ${many(challenges.length, 'challenge')} solved`;
    }

    function describe(item: ChecklistItem): string {
        const { hints = 0, selfCheck } = session.tasks.find(({ name }) => item.id === `task:${name}`) ?? {};
        const shown = item.kind === Kind.WALKTHROUGH || item.kind === Kind.CHAPTER ? 'Watched' : 'Shown';
        const state = isDone(item) ? 'Done' : item.state === State.SHOWN ? shown : describeUnfinished(item);
        const challenges = item.kind === Kind.GUIDE && describeChallenges();
        return [state, challenges, hints > 0 && many(hints, 'hint'), selfCheck].filter(Boolean).join(', ');
    }

    // Programs have a list of their own, because some of them belong to no lab.
    const rows = $derived.by(() => {
        const order = itemsOf(session, lab.name).map(({ id }) => id);
        const position = ({ id }: ChecklistItem): number => (order.includes(id) ? order.indexOf(id) : order.length);
        return all
            .filter((item) => item.kind !== Kind.ASSIGNMENT && item.kind !== Kind.CHALLENGE && describe(item))
            .sort((a, b) => position(a) - position(b))
            .flatMap(({ id }) => findItem(session, id) ?? []);
    });
</script>

{#if rows.length > 0}
    <section aria-label={lab.title}>
        <header>
            <h2><a href={overviewHref(lab.name)}>{lab.title}</a></h2>
            <LabMeter {session} lab={lab.name} />
        </header>
        {#each rows as item (item.id)}
            <a class="row" href={item.href}>
                <span class="label">{item.label}</span>
                <span>{item.title}</span>
                <span class:okt={isDone(item)}
                    >{#if isDone(item)}<Icon name="check" />{/if}
                    {describe(item)}</span
                >
            </a>
        {/each}
    </section>
{/if}

<style>
    section {
        margin: 24px 0;
    }
    header,
    .row {
        display: flex;
        flex-wrap: wrap;
        gap: 2px 14px;
        align-items: baseline;
        padding: 10px 0;
        overflow-wrap: anywhere;
    }
    h2 {
        flex: 1 1 auto;
        font: 400 24px/1.2 var(--serif);
    }
    .row {
        border-top: 1px solid var(--line);
    }
    a:hover {
        color: var(--brass);
    }
    .label {
        width: 96px;
        color: var(--ink-2);
    }
    .label + span {
        flex: 1 1 220px;
    }
</style>
