<!-- A form for the settings that the user adjusts in a tuning task. Submitting it restarts the task with the chosen
     values. -->
<script lang="ts">
    import { choiceLabel } from '../model/choices';
    import type { TaskDial } from '../wire/gen/task_pb';
    import Icon from '../shell/Icon.svelte';

    interface Props {
        dials: TaskDial[];
        disabled: boolean;
        ontest: (settings: string[]) => void;
    }
    let { dials, disabled, ontest }: Props = $props();

    let chosen = $state<Record<string, string>>({});
    const currentDialValue = (dial: TaskDial): string => chosen[dial.name] ?? dial.start;
    const changed = $derived(dials.some((dial) => currentDialValue(dial) !== dial.start));

    function submit(event: SubmitEvent): void {
        event.preventDefault();
        ontest(dials.map((dial) => `${dial.name}=${currentDialValue(dial)}`));
    }
</script>

<form onsubmit={submit}>
    {#each dials as dial (dial.name)}
        {@const range = { min: dial.min, max: dial.max, step: dial.step || 1, value: currentDialValue(dial), disabled }}
        {@const choose = (event: { currentTarget: { value: string } }): string =>
            (chosen[dial.name] = event.currentTarget.value)}
        <label>
            <span>{dial.title}{dial.unit ? ` (${dial.unit})` : ''}</span>
            {#if dial.choices.length > 0}
                <select value={currentDialValue(dial)} {disabled} onchange={choose}>
                    {#each dial.choices as choice (choice)}<option value={choice}
                            >{choiceLabel(choice, dial.unit, dial.name)}</option
                        >{/each}
                </select>
            {:else}
                <input type="number" required {...range} oninput={choose} />
            {/if}
        </label>
        {#if dial.choices.length === 0}
            <input type="range" aria-label={`${dial.title}, slider`} {...range} oninput={choose} />
        {/if}
    {/each}
    <button class="b" class:pri={changed} type="submit" disabled={disabled || !changed}
        ><Icon name="resume" fill /> Test these settings</button
    >
</form>

<style>
    form {
        display: grid;
        gap: 6px;
    }
    label {
        display: flex;
        gap: 8px;
        align-items: center;
        justify-content: space-between;
        font-size: 14px;
    }
    label input,
    select {
        height: 30px;
        padding: 0 6px;
        border: 1px solid var(--line-2);
        border-radius: var(--r-2);
        background: var(--bg-2);
        color: var(--ink);
        font: 400 13px var(--mono);
    }
    label input {
        flex: none;
        width: 96px;
    }
    form > input {
        height: 24px;
        accent-color: var(--brass);
    }
    button {
        justify-content: center;
        min-height: 36px;
    }
</style>
