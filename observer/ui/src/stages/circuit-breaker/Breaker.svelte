<!-- Both chains, and what their callers get: calls answered in each of the last seconds, and how long they took. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import './breaker.css';
    import { duration } from '../../model/format';
    import { lifeWords } from '../../model/processes';
    import EventLink from '../../shell/EventLink.svelte';
    import { scaleOf } from '../shared/scale';
    import type { StageProps } from '../stage';
    import { chainOf, placeNames, servicesOf, type Chains, type Ends } from './breaker';
    import { chainHeight, chainLayout } from './picture/layout';
    import Recorded from './picture/Recorded.svelte';
    import Services from './picture/Services.svelte';

    let { state: s, at, target, nameOf, onjump, onpick }: StageProps<Chains> = $props();
    const chains = $derived(
        [
            ...new Set(
                Object.keys(s.nodes)
                    .map(Number)
                    .filter((n) => n > 1)
                    .map(chainOf),
            ),
        ].sort((a, b) => a - b),
    );
    let measured = $state(560);
    const width = $derived(Math.max(300, measured)); // less is never seen: the page is being laid out
    const scale = $derived(scaleOf(width, 520));
    const poolHeight = $derived((chains.length > 1 ? 46 : 60) * scale.unit);
    const pitch = $derived(chainHeight(poolHeight, scale) + scale.font * 4);
    const height = $derived(pitch * chains.length + 8);
    const stateWords = ['closed', 'open', 'half-open', 'disabled', 'metrics only', 'forced open'];
    const [barWidth, barHeight, shown] = [7, 26, 12];
    // Of the newest whole second.
    const newest = (e: Ends | undefined): Ends['seconds'][number] | undefined =>
        e?.seconds.filter((q) => (q.second + 1) * 1e9 <= at).at(-1);
    const bars = (e: Ends | undefined): Ends['seconds'] =>
        (e?.seconds ?? []).filter((q) => q.second > at / 1e9 - shown);
    const most = $derived(Math.max(1, ...s.ends.flatMap((e) => e.seconds.map((q) => q.ended))));
</script>

<div class="breakerstage">
    <ul aria-label="Results for clients">
        {#each chains as c (c)}
            {@const guard = servicesOf(s, c).find((n) => n.guard)?.guard}
            {@const now = newest(s.ends[c])}
            <li>
                <svg
                    width={shown * barWidth}
                    height={barHeight}
                    role="img"
                    aria-label={`Calls in each of the last ${shown} seconds`}
                >
                    {#each bars(s.ends[c]) as q (q.second)}
                        {@const x = (q.second - Math.floor(at / 1e9) + shown - 1) * barWidth}
                        <rect
                            class="rest"
                            {x}
                            y={barHeight * (1 - q.ended / most)}
                            width={barWidth - 1}
                            height={(barHeight * (q.ended - q.answered)) / most}
                        />
                        <rect
                            class="succeeded"
                            {x}
                            y={barHeight * (1 - q.answered / most)}
                            width={barWidth - 1}
                            height={(barHeight * q.answered) / most}
                        />
                    {/each}
                </svg>
                <span
                    ><b>{guard ? `Breaker ${stateWords[guard.state]}` : 'No breaker'}</b>
                    {#if guard}<EventLink id={guard.event} {onjump} />{/if}<br />
                    {now
                        ? `${now.answered} of ${now.ended} requests succeeded in the last second`
                        : 'No requests yet'}{now && now.answered > 0
                        ? `, taking ${duration(now.took / now.answered)} on average`
                        : ''}</span
                >
            </li>
        {/each}
    </ul>
    <section aria-label="Chains of services" bind:clientWidth={measured}>
        <svg
            class="chains"
            {width}
            {height}
            role="group"
            aria-label={chains
                .map((c) =>
                    servicesOf(s, c)
                        .map(
                            (n, i) =>
                                `${nameOf(n.node)}, ${placeNames[i]}: ${lifeWords(n)}, ${Object.keys(n.sitting).length} of ${n.seats} threads busy`,
                        )
                        .join('; '),
                )
                .join('. ')}
        >
            {#each chains as c, i (c)}
                {@const layout = chainLayout({ x: 2, y: i * pitch, w: width - 8, h: pitch }, poolHeight, true, scale)}
                {@const guard = servicesOf(s, c).find((n) => n.guard)?.guard}
                <Services state={s} {at} chain={c} {layout} {scale} nameOf={isNarrow(width) ? undefined : nameOf} />
                {#if guard}<Recorded
                        {guard}
                        font={scale.font}
                        box={{ x: width * 0.08, y: layout.below, w: width * 0.9, h: scale.font * 3 }}
                    />{/if}
                {#each servicesOf(s, c) as n, k (n.node)}
                    {@const box = layout.pools[k] ?? layout.database}
                    <rect
                        class="pick"
                        class:picked={n.node === target}
                        x={box.x - 3}
                        y={box.y - 3}
                        width={box.w + 6}
                        height={box.h + 6}
                        rx="4"
                        role="button"
                        tabindex="0"
                        aria-label={`${nameOf(n.node)}, ${placeNames[k]}: ${lifeWords(n)}`}
                        data-node={nameOf(n.node)}
                        onclick={() => onpick(n.node)}
                        onkeydown={(e) =>
                            (e.key === 'Enter' || e.key === ' ') &&
                            (e.preventDefault(), e.stopPropagation(), onpick(n.node))}
                    />
                {/each}
            {/each}
        </svg>
    </section>
</div>

<style>
    .pick {
        fill: transparent;
        stroke: transparent;
        stroke-width: 2;
        cursor: pointer;
    }
    .pick:hover,
    .pick:focus-visible,
    .picked {
        stroke: var(--brass-g);
        outline: none;
    }
</style>
