// The connection to the simulator and the state that it controls, for launcher.cjs and wasi.cjs.
// docs/node-reference.md describes the step protocol.
'use strict';

const { readSync, writeSync } = require('node:fs');

const STEP = /^\{"now":(\d+),"wall":(-?\d+)(?:,"seed":(\d+))?([,}])/;
const exit = process.reallyExit.bind(process);

const world = {
    nowUs: 0,
    wallUs: 0,
    inbox: '', // Input that the program has not been given yet.
    spins: 0, // How often the program has polled in this step.
    encoding: 'utf8', // With latin1, the strings hold arbitrary bytes.
};
let outbox = '';
let buffer = Buffer.alloc(1 << 16);

function readLine() {
    let length = 0;
    do {
        if (length === buffer.length) buffer = Buffer.concat([buffer], 2 * length);
        const count = readSync(0, buffer, length, buffer.length - length, null);
        if (count === 0) return '';
        length += count;
    } while (buffer[length - 1] !== 10);
    return buffer.toString(world.encoding, 0, length);
}

function writeText(fd, text) {
    let done = writeSync(fd, text, null, world.encoding);
    if (done === Buffer.byteLength(text, world.encoding)) return;
    const bytes = Buffer.from(text, world.encoding);
    while (done < bytes.length) done += writeSync(fd, bytes, done);
}

// replay.cjs replaces these functions. `observe` sees the program's output as it is written.
const link = { read: readLine, write: writeText, observe: null };

function writeAll(fd, text) {
    link.observe?.(fd, text);
    link.write(fd, text);
}

// Sends all complete lines. An unfinished line stays behind, as it would in a pipe.
function flush(ending = '') {
    const end = outbox.lastIndexOf('\n') + 1;
    link.write(1, outbox.slice(0, end) + ending);
    outbox = outbox.slice(end);
}

function writeOut(text) {
    link.observe?.(1, text);
    outbox += text;
    if (outbox.length > 1 << 20) flush(); // The simulator can stop a flood only if it sees the output.
}

function refuse(reason) {
    flush(JSON.stringify({ unsupported: reason }) + '\n');
    exit(2);
}

const generator = new Uint32Array(4);

// The sfc32 generator.
function random32() {
    const result = (generator[0] + generator[1] + generator[3]++) >>> 0;
    generator[0] = generator[1] ^ (generator[1] >>> 9);
    generator[1] = generator[2] + (generator[2] << 3);
    generator[2] = ((generator[2] << 21) | (generator[2] >>> 11)) + result;
    return result;
}

function seedRandom(seed) {
    generator.set([0, seed % 2 ** 32, seed / 2 ** 32, 1]);
    for (let i = 0; i < 16; i++) random32();
}

// Waits for the next step. Returns false if the simulator asks for a reset instead.
function receive() {
    const line = link.read();
    if (!line) exit(0);
    const step = STEP.exec(line);
    if (!step) return false;
    world.spins = 0;
    world.nowUs = Number(step[1]);
    world.wallUs = Number(step[2]);
    if (step[3]) seedRandom(Number(step[3]));
    if (step[4] === ',') world.inbox += '{' + line.slice(step[0].length);
    return true;
}

// Starts an incarnation and waits for its first step.
function greet() {
    world.inbox = outbox = '';
    do flush('{"step":1,"reset":true}\n');
    while (!receive());
}

// After greet(), returns whether the program must get the same process ID as after every other boot.
const isFreshBoot = () => world.nowUs === 1;

// Ends this step and waits for the next one. Returns false for a reset.
function endStep(wakeUs = Infinity) {
    flush(wakeUs > Number.MAX_SAFE_INTEGER ? '{"done":true}\n' : `{"done":true,"wake":${wakeUs}}\n`);
    return receive();
}

// Lets time pass while the program handles nothing. Returns false for a reset.
function block(ms) {
    const wakeUs = world.nowUs + Math.ceil(ms * 1000);
    while (world.nowUs < wakeUs) if (!endStep(wakeUs)) return false;
    return true;
}

module.exports = { world, block, endStep, exit, flush, greet, isFreshBoot, link, random32, refuse, writeAll, writeOut };
