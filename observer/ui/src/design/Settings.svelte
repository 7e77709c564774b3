<!-- The form in which the learner chooses a design. -->
<script lang="ts">
    import { choiceLabel } from '../model/choices';
    import type { DesignState } from '../wire/gen/design_pb';
    import type { TaskDial } from '../wire/gen/task_pb';
    import { Action, type Problem } from './problem.svelte';

    let { problem, state, ontest }: { problem: Problem; state: DesignState; ontest: () => void } = $props();

    const maxButtons = 7;
    const canSubmit = $derived(problem.isEdited || !state.tested || problem.awaitsSubmission);

    /** Returns the values that get a button each, or none if the dial needs a slider. */
    function optionsOf({ choices, min, max, step }: TaskDial): string[] {
        const length = Math.floor((max - min) / (step || 1) + 1e-6) + 1;
        if (choices.length > 0 || length > maxButtons) return choices;
        return Array.from({ length }, (_, i) => String(Number((min + i * (step || 1)).toPrecision(10))));
    }

    function change({ currentTarget: form }: { currentTarget: HTMLFormElement }): void {
        const wrong = problem.dials.find(({ name }) => form.querySelector(`[name="${name}"]:invalid`));
        if (state.tested) ontest();
        if (!wrong) return problem.commit();
        problem.refuse(`${wrong.title} must be between ${wrong.min} and ${wrong.max}, in steps of ${wrong.step || 1}.`);
    }

    function submit(event: SubmitEvent & { currentTarget: HTMLFormElement }): void {
        event.preventDefault();
        // On a phone, the result appears below the form.
        event.currentTarget.scrollIntoView();
        ontest();
        if (!event.currentTarget.checkValidity()) change(event);
        else if (canSubmit) problem.act(Action.TEST);
    }
</script>

<form aria-label="Your design" novalidate onchange={change} onsubmit={submit}>
    {#each problem.dials.filter(({ name }) => !state.unusedDials.includes(name)) as dial (dial.name)}
        {@const { name, title, unit, min, max } = dial}
        {@const options = optionsOf(dial)}
        {@const range = { min, max, step: dial.step || 1, value: problem.chosen[name] }}
        {@const oninput = (event: { currentTarget: HTMLInputElement }) =>
            problem.choose(name, event.currentTarget.value)}
        <fieldset class:wide={options.length === 0}>
            <legend
                >{title}
                {#if unit}<small>({unit})</small>{/if}</legend
            >
            {#each options as value, i (i)}
                <label class="b">
                    <input type="radio" {name} {value} checked={value === problem.chosen[name]} {oninput} />
                    {dial.labels[i] ?? choiceLabel(value, unit, name)}
                </label>
            {:else}
                <input type="range" aria-label="{title}, slider" {...range} {oninput} />
                <input type="number" aria-label={title} {name} required {...range} {oninput} />
            {/each}
        </fieldset>
    {/each}
    <p>
        <small>{state.progress?.checking ? 'You have one try.' : 'Test as often as you like.'}</small>
        <button class="b" class:pri={canSubmit} type="submit"
            >{problem.awaitsSubmission ? 'Submit my design' : 'Test my design'}</button
        >
    </p>
</form>

<style>
    form {
        display: flex;
        flex-wrap: wrap;
        grid-area: settings;
        scroll-margin-top: var(--topbar);
        gap: 10px 18px;
        align-items: end;
        padding: 10px 20px 12px;
        border-top: 1px solid var(--line);
        background: var(--bg-2);
        font-size: 14px;
    }
    fieldset {
        display: flex;
        flex-wrap: wrap;
        gap: 2px;
        align-items: center;
        min-width: 0;
        margin: 0;
        padding: 0;
        border: 0;
    }
    .wide {
        flex: 1 1 150px;
        gap: 8px;
    }
    legend {
        padding: 0 0 4px;
        font-weight: 500;
    }
    small {
        color: var(--ink-2);
        font-size: 13px;
        font-weight: 400;
    }
    .b {
        position: relative;
        justify-content: center;
        min-width: 29px;
        height: 38px;
        font-size: 14px;
    }
    label:has(:checked) {
        border-color: var(--brass);
        background: var(--brass-bg);
        box-shadow: inset 0 0 0 1px var(--brass);
        color: var(--brass);
    }
    [type='radio'] {
        position: absolute;
        inset: 0;
        width: 100%;
        height: 100%;
        margin: 0;
        appearance: none;
        cursor: pointer;
    }
    [type='range'] {
        flex: 1;
        width: 0;
        accent-color: var(--brass);
    }
    [type='number'] {
        width: 68px;
        height: 38px;
        padding: 0 2px 0 8px;
        border: 1px solid var(--edge);
        border-radius: var(--r-2);
        background: var(--bg-1);
        color: var(--ink);
        font: 400 15px var(--mono);
    }
    p {
        display: grid;
        gap: 4px;
        min-width: 140px;
        margin-left: auto;
        text-align: center;
    }
    @media (max-width: 700px) {
        :is(fieldset, p, .wide) {
            flex: 1 1 100%;
        }
        .b {
            flex: auto;
            height: var(--touch);
        }
    }
</style>
