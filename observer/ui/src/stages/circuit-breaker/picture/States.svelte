<!-- The breaker's three states and the transitions between them. -->
<script lang="ts">
    import { State } from '../../../wire/gen/breaker_pb';
    import type { Box } from '../../shared/scale';
    import type { Circuit } from '../breaker';

    interface Props {
        box: Box;
        font: number;
        circuit: Circuit;
        at: number;
        complete: boolean; // also draw the half-open state
        countsDown: boolean;
    }
    let { box, font, circuit, at, complete, countsDown }: Props = $props();

    const [w, h] = $derived([font * 8.6, font * 3.1]);
    const [left, right, top, bottom] = $derived([box.x, box.x + box.w - w, box.y, box.y + box.h - h]);
    const remaining = $derived(circuit.state === State.OPEN && countsDown ? (circuit.until - at) / 1e9 : 0);
    const states = $derived(
        [
            { state: State.CLOSED, kind: 'closed', name: 'closed', rule: 'calls pass', x: left, y: top },
            { state: State.OPEN, kind: 'tripped', name: 'open', rule: 'calls rejected', x: right, y: top },
            {
                state: State.HALF_OPEN,
                kind: 'half',
                name: 'half-open',
                rule: `${circuit.permitted} trial calls`,
                x: right,
                y: bottom,
            },
        ].slice(0, complete ? 3 : 2),
    );
    const between = $derived((top + h + bottom) / 2 + font * 0.3);
</script>

{#each states as { state, kind, name, rule, x, y } (name)}
    <g class={kind} data-subject="states {state === State.OPEN ? 'reopen' : name}">
        <rect class="node" class:current={state === circuit.state} {x} {y} width={w} height={h} rx={font * 0.7} />
        <text class="state" x={x + w / 2} y={y + font * 1.35} font-size={font * 1.15} text-anchor="middle">{name}</text>
        <text x={x + w / 2} y={y + font * 2.5} font-size={font - 1} text-anchor="middle">{rule}</text>
    </g>
{/each}
<path class="wire" d="M{left + w + 4} {top + h / 2}H{right - 4}m-8 -5l8 5l-8 5" />
<text x={box.x + box.w / 2} y={top + h / 2 - font * 0.6} font-size={font} text-anchor="middle"
    >{circuit.failureThreshold}% of calls fail</text
>
<text class="soft" x={box.x + box.w / 2} y={top + h / 2 + font * 1.3} font-size={font - 1} text-anchor="middle"
    >failure threshold</text
>
{#if complete}
    <path class="wire" d="M{right + w * 0.07} {top + h + 4}V{bottom - 4}m-5 -8l5 8l5 -8" />
    <text class:note={remaining > 0} x={right + w * 0.07 - 8} y={between} font-size={font} text-anchor="end">
        {remaining > 0 ? `cooldown: ${remaining.toFixed(1)} s left` : 'cooldown ends'}
    </text>
    <path class="wire" d="M{right + w * 0.25} {bottom - 4}V{top + h + 4}m-5 8l5 -8l5 8" />
    <text x={right + w * 0.25 + 8} y={between} font-size={font}>most trials fail</text>
    <path class="wire" d="M{right - 4} {bottom + h / 2}H{left + w / 2}V{top + h + 4}m-5 8l5 -8l5 8" />
    <text x={(left + w / 2 + right) / 2} y={bottom + h / 2 + font * 1.2} font-size={font} text-anchor="middle"
        >most trials succeed</text
    >
{/if}
