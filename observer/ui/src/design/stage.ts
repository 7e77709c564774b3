// Feeds the events of a design's test to the lab's own picture.
import type { Component } from 'svelte';
import { Fold, type Reducer } from '../model/fold';
import { isOf, Lives } from '../model/happening';
import { findStage } from '../stages/all';
import { clusterReducer, type ClusterState } from '../stages/shared/cluster';
import type { LiveView, PictureProps } from '../walk/picture';
import type { DesignState } from '../wire/gen/design_pb';
import { Schemas } from '../wire/schemas';

export interface Stage {
    kinds: string[];
    reducer: Reducer<unknown>;
    liveView: LiveView<unknown> | undefined;
    pictureFor: (show: readonly string[]) => Component<PictureProps<unknown>> | undefined;
}

export interface History {
    stage: Fold<unknown>;
    cluster: Fold<ClusterState>;
}

export const needsStage = ({ given, evidence }: DesignState): boolean =>
    [...given, ...evidence].some(({ panel }) => panel?.kind === 'picture');

export async function loadStage({ lab }: DesignState): Promise<Stage> {
    const parts = findStage(lab?.stage ?? '', lab?.groups.map(({ protocol }) => protocol).join('+') ?? '');
    const [reducer, picture, ...drawings] = await Promise.all([
        parts.reducer(),
        parts.picture?.(),
        ...Object.entries(parts.drawings ?? {}).map(async ([part, load]) => ({ part, ...(await load()) })),
    ]);
    return {
        kinds: [...new Set(['start', ...reducer.kinds, ...clusterReducer.kinds])],
        reducer,
        liveView: picture?.liveView,
        pictureFor: (show) => (drawings.find(({ part }) => show.includes(part)) ?? picture)?.default,
    };
}

export function foldEvents({ reducer }: Stage, state: DesignState): History {
    const schemas = new Schemas();
    for (const set of state.schemas) schemas.add(set);
    const lives = new Lives(schemas);
    const history = { stage: new Fold(reducer, 0, Infinity), cluster: new Fold(clusterReducer, 0, Infinity) };
    for (const event of state.entries.flatMap((entry) => lives.open(entry) ?? [])) {
        if (isOf(reducer.kinds, event)) history.stage.add(event);
        if (isOf(clusterReducer.kinds, event)) history.cluster.add(event);
    }
    return history;
}
