<!-- The lab's own picture, which plays up to the deciding event and stays there. -->
<script lang="ts">
    import { nodeName } from '../model/format';
    import { labelOf, roleOf } from '../model/roles';
    import type { Lab } from '../wire/gen/lab_pb';
    import { playheadOf, type PlotProps } from './layout';
    import type { History, Stage } from './stage';

    interface Props extends PlotProps {
        stage: Stage;
        history: History;
        lab: Lab | undefined;
        untested: Readonly<Record<string, string>> | undefined;
    }
    let { data, panel, share, width, height, stage, history, lab, untested }: Props = $props();

    const narrowest = 345; // The pictures are laid out for a phone at the least.
    const at = $derived(playheadOf(data, share));
    const state = $derived(history.stage.at(at));
    const parts = $derived(panel.show.length > 0 ? panel.show : (stage.liveView?.parts(state, width) ?? []));
    const Picture = $derived(stage.pictureFor(parts));
    const minHeight = $derived(stage.liveView?.minHeight(state, width, parts) ?? 300);
    const scale = $derived(Math.min(1, width / (stage.liveView?.minWidth ?? narrowest), height / minHeight));
</script>

<g transform="scale({scale})">
    <Picture
        {state}
        {at}
        end={() => ({ state: history.stage.at(data.toNs), at: data.toNs })}
        width={width / scale}
        height={height / scale}
        show={new Set(parts)}
        cluster={panel.live || panel.show.length === 0 ? history.cluster.at(at) : undefined}
        evidence={{ fromNs: data.fromNs, limit: panel.limit, limitLabel: panel.limitLabel }}
        {untested}
        beads={[]}
        ruler={undefined}
        asking={false}
        term=""
        nameOf={(node) => labelOf(lab, node) || nodeName(node)}
        roleOf={(node) => roleOf(lab, node) || nodeName(node)}
        onbead={() => undefined}
    />
</g>
