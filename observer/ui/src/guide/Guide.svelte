<!-- A lab's guide. It is a dialog, because leaving the page would end the run behind it. -->
<script lang="ts">
    import { onMount } from 'svelte';

    let {
        label = 'Guide',
        title,
        text,
        onclose,
    }: { label?: string; title: string; text: string; onclose: () => void } = $props();
    let dialog: HTMLDialogElement;
    onMount(() => dialog.showModal());
</script>

<dialog bind:this={dialog} class="guide" aria-label={`${label}: ${title}`} {onclose}>
    <form method="dialog"><span>{label}</span><button class="b">Close <kbd>Esc</kbd></button></form>
    {#await import('./Markdown.svelte')}
        <p class="qq" role="status">Loading the guide…</p>
    {:then { default: Markdown }}
        <Markdown {text} />
    {:catch}
        <pre class="source">{text}</pre>
    {/await}
</dialog>
