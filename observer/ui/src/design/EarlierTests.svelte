<!-- The settings and results of the tests before the one on the screen, newest first. -->
<script lang="ts">
    import type { DesignState } from '../wire/gen/design_pb';

    let { state }: { state: DesignState } = $props();

    const testsShown = 3;
    const all = $derived(state.progress?.tests ?? []);
    const showsLatest = $derived(all.at(-1)?.attempt?.settings.join() === state.result?.settings.join());
    const tests = $derived(
        [...all.entries()]
            .slice(0, showsLatest ? -1 : undefined)
            .slice(-testsShown)
            .reverse(),
    );
</script>

{#if tests.length > 0}
    <table>
        <caption>Earlier tests</caption>
        <tbody>
            {#each tests as [i, { mine, measured }] (i)}
                <tr><th scope="row">Test {i + 1}</th><td>{mine}<br />{measured}</td></tr>
            {/each}
        </tbody>
    </table>
{/if}

<style>
    caption {
        color: var(--brass);
        font-weight: 500;
        text-align: left;
    }
    table {
        width: 100%;
        margin-top: 10px;
        border-collapse: collapse;
        color: var(--ink-2);
        font-size: 13px;
    }
    tr + tr {
        border-top: 1px solid var(--line);
    }
    tr > * {
        padding: 3px 12px 3px 0;
        vertical-align: top;
    }
    th {
        width: 0;
        font-weight: 500;
        text-align: left;
        white-space: nowrap;
    }
</style>
