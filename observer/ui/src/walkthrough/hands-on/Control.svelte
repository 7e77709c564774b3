<!-- The control of a hands-on step, which is a row of buttons, a slider or a text box below the picture. -->
<script lang="ts">
    import type { HandsOn, HandsOnChoice } from '../../wire/gen/lab_pb';

    interface Props {
        control: HandsOn;
        tried: string; // The value of the attempt in the picture, or '' before the first attempt.
        preview: string; // The value that the reader is dragging, here or in the picture, or ''.
        busy: boolean;
        closed: string; // Why the control cannot be used, or '' if it can.
        roleOf: (node: number) => string;
        onpreview: (value: string) => void; // Called while the slider moves.
        onattempt: (value: string) => void;
    }
    let { control, tried, preview, busy, closed, roleOf, onpreview, onattempt }: Props = $props();

    const id = $props.id();
    const { slider, text, choices } = $derived(control);
    const disabled = $derived(closed !== '');
    let edited = $state<string>();
    let submitted: string | undefined;
    const value = $derived(edited ?? (tried || control.start || String(slider?.min ?? '')));
    const valueOf = (choice: HandsOnChoice): string => choice.value || String(choice.node);

    // Show me moves the control, but the result of the reader's own attempt must not undo a newer edit.
    $effect(() => {
        if (!busy && tried && tried !== submitted) edited = submitted = undefined;
    });

    $effect(() => {
        if (preview) edited = preview;
    });

    // After a click, Space should continue the walkthrough instead of making another attempt.
    const onpointerup = (event: { currentTarget: HTMLElement }): void => event.currentTarget.blur();

    function submit(event: Event): void {
        event.preventDefault();
        onattempt((submitted = value));
    }
</script>

<form class="hands-on" aria-label={control.label || 'Your choice'} onsubmit={submit}>
    {#if choices.length > 0}
        {#if control.label}<span class="name">{control.label}</span>{/if}
        {#each choices as choice (valueOf(choice))}
            <button
                class="b"
                type="button"
                {onpointerup}
                {disabled}
                aria-pressed={valueOf(choice) === tried}
                onclick={() => onattempt(valueOf(choice))}>{choice.label || choice.value || roleOf(choice.node)}</button
            >
        {/each}
    {:else}
        <label class="name" for="{id}-input">{control.label || 'Your choice'}</label>
        {#if slider}
            <input
                id="{id}-input"
                type="range"
                min={slider.min}
                max={slider.max}
                step={slider.step}
                {value}
                {disabled}
                oninput={(event) => onpreview((edited = event.currentTarget.value))}
                onchange={control.button ? undefined : submit}
            />
            <output
                for="{id}-input"
                style:min-width="{Math.max(`${slider.max}`.length, `${slider.step}`.length) + slider.unit.length + 1}ch"
                >{value} {slider.unit}</output
            >
        {:else}
            <input
                id="{id}-input"
                type="text"
                list="{id}-examples"
                maxlength={text?.maxLength}
                required
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                {value}
                {disabled}
                oninput={(event) => (edited = event.currentTarget.value)}
            />
            <datalist id="{id}-examples">
                {#each text?.examples ?? [] as example, i (i)}<option value={example}></option>{/each}
            </datalist>
        {/if}
        <button class="b" class:pri={!disabled} type="submit" {onpointerup} {disabled}>{control.button || 'Try'}</button
        >
    {/if}
    {#if closed}<small>{closed}</small>{/if}
</form>

<style>
    .hands-on {
        display: flex;
        flex-wrap: wrap;
        grid-column: 1 / -1;
        gap: 6px 12px;
        align-items: center;
        justify-content: center;
        padding: 14px 22px;
        border-top: 2px solid var(--brass-g);
        background: var(--bg-2);
        font: 400 16px/1.2 var(--sans);
    }
    .hands-on .b {
        justify-content: center;
        min-width: 44px;
        height: 44px;
        padding: 0 18px;
        font-size: inherit;
    }
    input {
        flex: 1 1 90px;
        min-width: 0;
        max-width: 420px;
        height: 44px;
    }
    input[type='range'] {
        margin-inline: 6px; /* The enlarged thumb extends past the ends of the track. */
    }
    input[type='text'] {
        flex-basis: 200px;
        padding: 0 10px;
        border: 1px solid var(--edge);
        border-radius: var(--r-2);
        background: var(--bg-1);
        color: var(--ink);
        font: 400 16px var(--sans);
    }
    input::-webkit-slider-thumb {
        scale: 2.4 1.4;
    }
    input::-moz-range-thumb {
        scale: 2.4 1.4;
    }
    output {
        color: var(--ink);
        font-weight: 500;
        font-variant-numeric: tabular-nums;
    }
    small {
        flex-basis: 100%;
        color: var(--ink-2);
        font-size: 13px;
        text-align: center;
    }
    @media (max-width: 700px) {
        .hands-on {
            gap: 4px 6px;
            padding: 6px 12px;
            font-size: 14px;
        }
        .hands-on .b {
            padding: 0 10px;
        }
        /* The labels wrap before the row does, because a second row would shrink the picture. */
        span.name {
            flex: 1 1 64px;
            max-width: max-content;
        }
        .hands-on .b[aria-pressed] {
            flex: 1 1 44px;
            min-width: min-content;
            max-width: 160px;
            height: auto;
            min-height: 44px;
            padding: 0 6px;
            line-height: 1.15;
            white-space: normal;
        }
    }
</style>
