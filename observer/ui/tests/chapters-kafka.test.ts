// Plays the Kafka chapters that have their own drawings, and checks that the frames show each mechanism.
import { expect, it } from 'vitest';
import { drawFrames, playLab } from './played-lab';

const seed = process.env.ORRERY_SEED ?? 7;

/** Returns a function that gives the picture's text at the caption that contains the given words. */
async function play(chapter: string): Promise<(words: string) => string | undefined> {
    const played = await playLab(chapter, seed);
    // Unlike the simulator, a real process also reports a duration for a write that it did not sync.
    for (const { event } of played.events) if (event.body.case === 'durable') event.body.value.syncNs ||= 1000n;
    const frames = await drawFrames(played);
    for (const { html, text } of frames) expect(html, text).not.toMatch(/NaN|Infinity|undefined/);
    return (words) => frames.find(({ text }) => text.includes(words))?.html.replace(/(<[^>]*>|\s)+/g, ' ');
}

it(`draws the epoch request and the response that were sent (seed ${seed})`, async () => {
    const pictureAt = await play('producer-acks/old-leader');
    expect(pictureAt('so it asks')).toContain('Where does epoch 0 end?');
    expect(pictureAt('so it asks')).not.toContain('removed');
    expect(pictureAt('removes Y')).toMatch(/Y removed.*Before offset 1/);
});

it(`draws a record on the disk only after a sync (seed ${seed})`, async () => {
    const pictureAt = await play('producer-acks/page-cache');
    expect(pictureAt('not a power failure')?.match(/page cache A lost disk empty/g)).toHaveLength(3);
    expect(pictureAt('empty logs')?.match(/page cache empty disk empty/g)).toHaveLength(3);
    expect(pictureAt('fails again')?.match(/page cache B lost disk B/g)).toHaveLength(3);
});

it(`draws no Fetch request from a stalled follower (seed ${seed})`, async () => {
    const pictureAt = await play('producer-acks/isr-shrinks');
    expect(pictureAt('confirm A')?.match(/Next Fetch: offset 1/g)).toHaveLength(2);
    expect(pictureAt('keeps waiting')?.match(/Next Fetch: offset 2/g)).toHaveLength(1);
});

it(`labels a request with the acks that it carries, whatever the setting is (seed ${seed})`, async () => {
    const pictureAt = await play('producer-acks/trusting-the-leader');
    expect(pictureAt('immediately')).toMatch(/Producer acks=all.*Produce acks=1/);
});

it(`draws LeaveGroup only for a consumer that has sent it (seed ${seed})`, async () => {
    const pictureAt = await play('consumer-groups/leaving-and-stalling');
    expect(pictureAt('background thread')).not.toContain('LeaveGroup');
    expect(pictureAt('sends LeaveGroup')).toMatch(/is removed.*gets stuck.*LeaveGroup.*no poll for 3.0 s/);
});

it(`draws a skipped record only in the group that commits first (seed ${seed})`, async () => {
    const pictureAt = await play('consumer-groups/commit-first');
    expect(pictureAt('never processes')).toMatch(
        /start at 0 commit 4 A 0 processed.*commit 1 start at 1 commit 4 A 0 skipped/,
    );
});

it(`draws as many remapped keys as the caption claims (seed ${seed})`, async () => {
    const pictureAt = await play('kafka-partitioning/adding-a-partition');
    expect(pictureAt('six other lamps')).not.toContain('remapped');
    expect(pictureAt('remaps five')).toContain('5 of 6 keys remapped');
});

it(`draws every producer epoch and its cause (seed ${seed})`, async () => {
    const pictureAt = await play('exactly-once/zombie-fencing');
    expect(pictureAt('raise the epoch')).toContain('epoch 0 registration epoch 1 abort epoch 2 registration');
    expect(pictureAt('out of date')).not.toContain('Error');
    expect(pictureAt('must stop')).toMatch(/Error old epoch.*OK committed/);
});

it(`withholds the records behind an open transaction until it ends (seed ${seed})`, async () => {
    const pictureAt = await play('exactly-once/open-transactions');
    expect(pictureAt('consumer waits')?.match(/withheld/g)).toHaveLength(1);
    expect(pictureAt('cannot read past')?.match(/withheld/g)).toHaveLength(2);
    expect(pictureAt('coordinator appends')).toContain('last stable offset');
    expect(pictureAt('advances')).not.toContain('withheld');
});
