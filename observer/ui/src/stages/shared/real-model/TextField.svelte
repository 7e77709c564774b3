<!-- A text that the model reads as soon as the learner pauses or presses Enter. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import { linesOf, type Move } from '../../../hand/hand';
    import { usePlay } from '../../../hand/play.svelte';
    import { withoutInvisibles } from '../user-text';
    import type { Model } from './model';

    interface Props {
        label: string;
        text: string; // The text that the picture shows.
        move: (text: string) => Move<Model>;
    }
    let { label, text, move }: Props = $props();

    const pauseMs = 450;
    const { play, shown } = usePlay<Model>();
    let draft = $state('');
    let sent = '';
    let timer: ReturnType<typeof setTimeout> | undefined;
    const rejected = $derived(shown().stage.rejection !== '');
    /* Show me points at the field if its next command is one that typing would give. */
    const pointedText = $derived.by(() => {
        const typed = /'text\w*=([^']*)'/.exec(play.pointed)?.[1];
        return typed !== undefined && linesOf(move(typed), shown())?.[0] === play.pointed ? typed : undefined;
    });

    /* Undo and the buttons change the text too, but an answer must not overwrite what is being typed. */
    $effect(() => {
        const current = text;
        if (!rejected && !timer && untrack(() => draft) !== current && !shown().stage.waiting) draft = sent = current;
    });
    $effect(() => () => clearTimeout(timer));

    function send(): void {
        clearTimeout(timer);
        timer = undefined;
        if (draft === sent || !withoutInvisibles(draft).trim()) return;
        sent = draft;
        play.make(move(draft));
    }

    function wait(typed: string): void {
        draft = typed;
        clearTimeout(timer);
        timer = setTimeout(send, pauseMs);
    }
</script>

<input
    type="text"
    aria-label={label}
    class:pointed={pointedText !== undefined}
    maxlength="240"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    readonly={play.locked !== ''}
    value={pointedText ?? draft}
    oninput={(event) => wait(event.currentTarget.value)}
    onkeydown={(event) => event.key === 'Enter' && send()}
/>

<style>
    input {
        width: 100%;
        min-width: 0;
        height: 36px;
        padding: 0 10px;
        border: 1px solid var(--hue, var(--edge));
        border-radius: 4px;
        background: var(--bg-2);
        color: var(--ink);
        font: var(--field-font, 400 20px var(--serif));
    }
</style>
