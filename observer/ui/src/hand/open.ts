// Loads the By hand tab of the open run's stage.
import type { Component } from 'svelte';
import type { Session } from '../model/session.svelte';
import type { Lab } from '../wire/gen/lab_pb';
import type { BoardProps, Hand } from './hand';
import HandView from './HandView.svelte';
import { Play } from './play.svelte';

type Board = Component<BoardProps<unknown>>;
const hands = import.meta.glob<Hand<unknown>>('../stages/*/hand/hand.ts', { import: 'default' });
const boards = import.meta.glob<Board>('../stages/*/hand/Board.svelte', { import: 'default' });

export interface HandTab {
    View: typeof HandView;
    Board: Board;
    play: Play<unknown>;
}

/** Returns undefined if the stage cannot be worked by hand. See Progress for `continues`. */
export async function openHandTab(
    session: Session,
    lab: Lab,
    newCluster: () => Promise<void>,
    continues: boolean,
): Promise<HandTab | undefined> {
    const folder = `../stages/${lab.stage}/hand`;
    const [hand, Board] = await Promise.all([hands[`${folder}/hand.ts`]?.(), boards[`${folder}/Board.svelte`]?.()]);
    return hand && Board && { View: HandView, Board, play: new Play(hand, lab, session, newCluster, continues) };
}
