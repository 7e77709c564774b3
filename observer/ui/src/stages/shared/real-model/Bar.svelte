<!-- A word with its probability or similarity. -->
<script lang="ts">
    let { name, share, text }: { name: string; share: number; text: string } = $props();
</script>

<p><span>{name}</span><span><i style:width="{100 * Math.max(0, share)}%"></i></span><span>{text}</span></p>

<style>
    p {
        display: grid;
        grid-template-columns: max(100px, 25%) 1fr 40px;
        gap: 4px;
        align-items: center;
        height: 27px;
        font: 400 17px var(--cond);
        white-space: nowrap;
    }
    span:first-child {
        overflow: hidden;
        text-overflow: ellipsis;
    }
    span:has(i) {
        outline: 1px solid var(--line);
    }
    span:last-child {
        text-align: right;
    }
    i {
        display: block;
        min-width: 1px;
        height: 14px;
        background: var(--hue, var(--k-data));
    }
</style>
