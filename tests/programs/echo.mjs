// An echo node that is an ES module and uses no library. It waits a random time before each reply, and
// sends itself values that must be the same in every run of a seed.
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';

for await (const line of createInterface({ input: process.stdin })) {
    const { src, dest, body } = JSON.parse(line);
    if (body.type === 'note') continue;
    await setTimeout(Math.random() * 100);
    const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: body.echo };
    console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    console.log(JSON.stringify({ src: dest, dest, body: { type: 'note', values: [randomUUID(), new Date()] } }));
}
