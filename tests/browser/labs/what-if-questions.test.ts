// Questions from public forums. A few gestures on a plain "What if?" page must make a link that answers each.
import { afterAll, expect, it } from 'vitest';
import { drag as dragMouse, planOf, pointIn } from '../support/editable';
import { arrow, at, choose, click, drag, end, never, press, type Gesture, type Hand } from '../support/gestures';
import { ownObserver } from '../support/observer';
import { browse, desk, expectDrawn, open, visit } from '../support/page';

const [own, browser] = await Promise.all([ownObserver(), browse()]);
afterAll(() => browser.close());

const useFiveServers: Gesture = async (main, hand) => {
    await press('5 servers')(main, hand);
    await main.getByRole('button', { name: '5 servers', pressed: true }).waitFor();
};

const questions: { question: string; lab: string; gestures: Gesture[]; answer: RegExp }[] = [
    {
        question: 'an isolated follower returns with a higher term',
        lab: 'raft',
        gestures: [press('isolate it'), click(at(2, 500))],
        answer: /C's higher term forces A to step down, and C wins term 3/,
    },
    {
        question: 'the leader commits an entry, and crashes before it tells the followers',
        lab: 'raft',
        gestures: [click(at(0, 400))],
        answer: /No follower hears of A's commit, but B has the entry and wins\. Amy gets the ticket/,
    },
    {
        question: 'a majority has stored an entry from an earlier term',
        lab: 'raft',
        gestures: [
            useFiveServers,
            press('cut the network'),
            drag(at(1.5, 200), at(1.5, 700)),
            drag(at(3.5, 720), at(3.5, 1720)),
            press('crash it'),
            click(at(0, 1720)),
        ],
        answer: /Safe Amy's entry reaches a majority uncommitted, and is overwritten/,
    },
    {
        question: 'a participant crashes just before COMMIT arrives',
        lab: 'two-phase-commit',
        gestures: [click(at(2, 600))],
        answer: /finds its prepare record and learns the outcome, so the payment commits/,
    },
    {
        question: 'participants abort on a timeout instead of blocking',
        lab: 'two-phase-commit',
        gestures: [choose('A bank still in doubt', 'aborts on its own'), click(at(1, 585)), drag(end, never)],
        answer: /Changed rule: .* aborts on its own\..* Unsafe Amy's bank commits, but Joe's bank aborts/,
    },
    {
        question: 'a failed write has reached one replica',
        lab: 'quorum',
        gestures: ['4>1:Store,call=2#1', '4>2:Store,call=2#1', '1>5:Found,call=2#1'].map(arrow).map(click),
        answer: /times out with 1 of the 2 acks .* the reads return Oslo \(v1\), then Lima \(v2\)/,
    },
    {
        question: 'a partition outlasts the suspicion timeout',
        lab: 'gossip',
        gestures: [drag(at(1.5, 50), at(1.5, 2650))],
        answer: /Running members declare each other dead, but the cluster reunites/,
    },
    {
        question: 'one heartbeat is lost, and later two in a row',
        lab: 'heartbeat',
        gestures: ['2>1:Beat#8', '2>1:Beat#12', '2>1:Beat#13'].map(arrow).map(click),
        answer: /Two heartbeats are lost, so the timeout expires\. The monitor wrongly suspects the server for 100 ms/,
    },
];

it('needs at most six gestures for at least seven of the eight questions', () => {
    expect(questions).toHaveLength(8);
    expect(questions.filter(({ gestures }) => gestures.length <= 6).length).toBeGreaterThanOrEqual(7);
});

it.each(questions)('shows what happens if $question', async ({ question, lab, gestures, answer }) => {
    const { page, complaints } = await open(browser, desk, 'light');
    await visit(page, own.address, `#/what-if/${lab}`);
    const main = page.getByRole('main');
    const mouse: Hand = { reveal: (it) => it.scrollIntoViewIfNeeded(), drag: (from, to) => dragMouse(page, from, to) };
    for (const gesture of gestures) await planOf(main).then(() => gesture(main, mouse));
    const plan = await planOf(main);
    await page.getByRole('button', { name: 'Share' }).click();
    const link = await page.getByText(/^#\/what-if\//).innerText();

    await page.goto('about:blank');
    await visit(page, own.address, link);
    expect(await planOf(main)).toBe(plan);
    const told = main.getByRole('region', { name: 'About this link' }).or(main.locator('.editable > header'));
    expect((await told.allInnerTexts()).join(' ').replace(/\s+/g, ' ')).toMatch(answer);
    const [, bottom] = await pointIn(main.locator('.run-diagram'), 0, 1);
    expect(bottom, 'the whole run is on the first screen').toBeLessThan(desk.height);
    await expectDrawn(page, question);
    expect(complaints).toEqual([]);
});
