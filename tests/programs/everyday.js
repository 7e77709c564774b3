// Logs the results of everyday uses of the standard library, which must be the same in a real run and in the simulator.
const crypto = require('node:crypto');
const { once } = require('node:events');
const fs = require('node:fs');
const timers = require('node:timers/promises');
const { inspect, promisify } = require('node:util');

function errorOf(action) {
    try {
        action();
    } catch (error) {
        return error.code;
    }
}

const isNow = (ms) => Math.abs(ms - Date.now()) < 100_000;

const uses = {
    dates() {
        class Deadline extends Date {}
        const moments = [new Date(), new Deadline(), Date.parse(Date()), structuredClone(new Date())];
        return [moments.map(isNow), new Date(0), new Deadline() instanceof Date, Date.name, Date.UTC(2024, 1)];
    },
    dateFormats() {
        const format = new Intl.DateTimeFormat('en-US', { dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' });
        const parts = format.formatToParts().map(({ value }) => value);
        return [format.format(), parts.join('')].map((text) => isNow(Date.parse(text)));
    },
    async durations() {
        const start = process.hrtime();
        performance.mark('start');
        await promisify(setTimeout)(300);
        performance.mark('end');
        const [seconds, nanoseconds] = process.hrtime(start);
        const measures = [['start', 'end'], ['start'], [{ start: 'start' }]].map((args) =>
            performance.measure('wait', ...args),
        );
        return [seconds * 1e3 + nanoseconds / 1e6, ...measures.map(({ duration }) => duration)].map((ms) => ms > 290);
    },
    async timers() {
        const seen = [];
        clearTimeout(undefined);
        clearTimeout(Number(setTimeout(() => seen.push('cleared'))));
        clearImmediate(setImmediate(() => seen.push('cleared')));
        seen.push(await new Promise((done) => setTimeout(done, '2', 'argument')));
        for await (const tick of timers.setInterval(1, 'tick')) if (seen.push(tick) === 3) break;
        const signal = AbortSignal.timeout(1);
        await Promise.all([once(signal, 'abort'), timers.setTimeout(20)]);
        return [seen, String(signal.reason)];
    },
    invalidArguments: () =>
        [() => setTimeout(undefined, 1), () => crypto.randomInt(0), () => crypto.randomInt(1.5, 3)].map(errorOf),
    randomValues: () => [crypto.randomUUID().length, crypto.randomInt(4, 5), crypto.randomBytes(3).length],
    async files() {
        await fs.promises.writeFile('state', 'saved');
        fs.appendFileSync('state', ' twice');
        return [await promisify(fs.readFile)('state', 'utf8'), process.stdout.isTTY, process.stdout.fd];
    },
    signals: () => process.kill(process.pid, 0),
};

async function main() {
    for (const [name, use] of Object.entries(uses))
        console.error('use %s %s', name, inspect(await use(), { breakLength: Infinity, compact: true }));
    await import('./echo.mjs');
}

main();
