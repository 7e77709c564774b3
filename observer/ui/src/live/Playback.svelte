<!-- The controls above the timeline or the sequence diagram. -->
<script lang="ts">
    import type { Snippet } from 'svelte';
    import type { Session } from '../model/session.svelte';
    import Icon from '../shell/Icon.svelte';
    import type { Looking } from '../timeline/view.svelte';
    import type { Viewer } from './viewer.svelte';

    interface Props {
        session: Session;
        looking: Looking;
        viewer: Viewer;
        onsave: () => void;
        children: Snippet;
    }
    let { session, looking, viewer, onsave, children }: Props = $props();

    const paces = $derived(
        [
            ...new Set([
                0.02,
                0.05,
                0.1,
                0.25,
                0.5,
                1,
                viewer.pace,
                ...(session.run?.simulated || session.recorded ? [2] : []),
            ]),
        ].sort((a, b) => b - a),
    );
    const freezes = $derived(session.canSetPace && looking.live);
    const moving = $derived(freezes ? !viewer.frozen : looking.playing || (looking.live && !session.recorded));

    function speedLabel(pace: number): string {
        if (pace === 1) return 'Real time';
        return pace > 1 ? `${pace}× faster` : `${Number((1 / pace).toFixed(1))}× slower`;
    }
</script>

<div class="playback">
    {#if viewer.diagram}
        <button class="b" type="button" aria-label="Previous step" onclick={() => viewer.moveBy(-1)}
            ><Icon name="prev" /></button
        >
        <button class="b" type="button" onclick={() => viewer.replay()}
            ><Icon name={viewer.replaying ? 'pause' : 'resume'} fill={!viewer.replaying} />{viewer.replaying
                ? 'Stop'
                : 'Replay'}</button
        >
        <button class="b" type="button" aria-label="Next step" onclick={() => viewer.moveBy(1)}
            ><Icon name="next" /></button
        >
        <p>{@render children()}</p>
        {#if freezes}<button class="b only-desk" type="button" onclick={() => viewer.toggle()}
                >{moving ? 'Freeze' : 'Unfreeze'}</button
            >{/if}
        <button class="b" type="button" aria-label="Save as SVG" onclick={onsave}
            ><span><span class="only-desk">Save as</span> SVG</span></button
        >
        <button class="b" class:pri={!looking.live && !session.sandbox} type="button" onclick={() => viewer.close()}
            >{session.recorded ? 'Timeline' : 'Back to live'}</button
        >
    {:else}
        <button class="b" class:pri={freezes && !moving} type="button" onclick={() => viewer.toggle()}>
            <Icon name={moving ? 'pause' : 'resume'} fill={!moving} />
            {#if freezes}{moving ? 'Freeze' : 'Unfreeze'}{:else}{moving ? 'Stop' : 'Play'}{/if}
        </button>
        {#if session.canSetPace || session.recorded}
            <select
                class="b"
                aria-label={session.recorded ? 'Playback speed' : 'Cluster speed'}
                value={viewer.pace}
                onchange={(event) => viewer.setPace(Number(event.currentTarget.value))}
            >
                {#each paces as pace (pace)}<option value={pace}>{speedLabel(pace)}</option>{/each}
            </select>
        {/if}
        <p>{@render children()}</p>
        {#if session.recorded}
            <input
                type="range"
                aria-label="Position in the recording"
                aria-valuetext="{(looking.at / 1e9).toFixed(1)} s"
                max={looking.now}
                step="any"
                value={looking.at}
                oninput={(event) => looking.goTo(Number(event.currentTarget.value))}
            />
        {:else if looking.live}
            <span class="pulse"
                >{session.ended
                    ? 'Ended'
                    : session.unresponsive || session.line !== 'open'
                      ? 'No response'
                      : viewer.frozen
                        ? 'Frozen'
                        : session.status?.held
                          ? 'Messages are held'
                          : 'Live'}</span
            >
        {:else}
            <button class="b pri" type="button" onclick={() => viewer.close()}>Back to live</button>
        {/if}
    {/if}
</div>
