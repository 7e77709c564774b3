<!-- Switches between the views of a run. -->
<script module lang="ts">
    const titles = { story: 'What happened', details: 'Details', log: 'Log', settings: 'Settings' };
    export type RunView = keyof typeof titles;
</script>

<script lang="ts">
    let {
        view = $bindable(),
        hasLog,
        hasSettings,
    }: { view: RunView; hasLog: boolean; hasSettings: boolean } = $props();
    const views = $derived(
        (['story', 'details', 'log', 'settings'] as const).filter(
            (one) => (one !== 'log' || hasLog) && (one !== 'settings' || hasSettings),
        ),
    );
</script>

<nav class="viewtabs" aria-label="Views of this run">
    {#each views as one (one)}
        <button type="button" aria-current={one === view} onclick={() => (view = one)}>{titles[one]}</button>
    {/each}
</nav>
