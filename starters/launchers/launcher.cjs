// Runs an unchanged Node program in the virtual time of Orrery's simulator, which loads this file
// through preload.cjs. It replaces the timers, clocks, random sources, stdin and stdout. A step ends
// when Node's event loop has nothing left to do.
'use strict';

const { AsyncResource } = require('node:async_hooks');
const crypto = require('node:crypto');
const fs = require('node:fs');
const Module = require('node:module');
const { dirname } = require('node:path');
const { Readable, Writable } = require('node:stream');
const timers = require('node:timers');
const timerPromises = require('node:timers/promises');
const util = require('node:util');
const vm = require('node:vm');
const { world, block, endStep, exit, flush, greet, isFreshBoot, random32, refuse, writeAll, writeOut } = require('./world.cjs');

const STDIN_PATHS = ['/dev/stdin', '/dev/fd/0'];
const SPINS_MAX = 2000;
const { readSync, writeSync, openSync, createReadStream } = fs;
const { setImmediate, setTimeout: realSetTimeout } = timers;

let stdin = null;

// A tool that loads the program, such as tsx or npx, may do things that the user's own code does not.
function refusal(action) {
    return function () {
        const { stack } = new Error();
        const tool = /node_modules\/((?:@[\w.-]+\/)?\w[\w.-]*)/.exec(stack)?.[1];
        const own = stack
            .split('\n')
            .find((frame) => frame.includes('/') && !/[ (]node:|node_modules|\/launchers\//.test(frame));
        const place = own ? ` The call came from ${/[^/]+:\d+(?=:)/.exec(own)}.` : '';
        const advice = tool ? ' If it only starts your program, run the program directly with node.' : '';
        refuse(`The ${tool ? `package ${tool}` : 'program'} ${action}, which cannot be simulated.${place}${advice}`);
    };
}

// A program that keeps polling may be waiting for time to pass, and it may never become idle.
function spin(count = 1) {
    world.spins += count;
    if (world.spins <= SPINS_MAX) return;
    if (!block(1)) exit(0);
    setImmediate(function catchUp() {
        const work = dueWork();
        if (work) setImmediate(catchUp);
        work?.();
    });
}

// ---- Timers ----

const pending = new Map(); // The active timers, by ID.
let heap = []; // Entries stay in the heap after their timer is cleared, and are skipped later.
let sequence = 0;

const before = (a, b) => (a.dueUs - b.dueUs || a.order - b.order) < 0;

function push(entry) {
    let at = heap.length;
    for (; at > 0 && before(entry, heap[(at - 1) >> 1]); at = (at - 1) >> 1) heap[at] = heap[(at - 1) >> 1];
    heap[at] = entry;
}

function pop() {
    const last = heap.pop();
    let at = 0;
    for (let child = 1; child < heap.length; at = child, child = 2 * at + 1) {
        if (child + 1 < heap.length && before(heap[child + 1], heap[child])) child++;
        if (!before(heap[child], last)) break;
        heap[at] = heap[child];
    }
    if (at < heap.length) heap[at] = last;
}

function earliest() {
    while (heap.length && pending.get(heap[0].timer.id) !== heap[0]) pop();
    return heap[0];
}

class Timeout {
    constructor(callback, ms, args, repeat) {
        if (typeof callback !== 'function') realSetTimeout(callback); // This throws Node's own error.
        this.id = ++sequence;
        this.delayUs = (ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1) * 1000;
        this.cleared = false;
        this.referenced = true;
        const context = new AsyncResource('Timeout'); // It preserves the store of an AsyncLocalStorage.
        this.fire = () => {
            if (repeat) this.refresh();
            else pending.delete(this.id);
            context.runInAsyncScope(callback, this, ...args);
        };
        this.refresh();
    }
    refresh() {
        if (this.cleared) return this;
        const entry = { timer: this, dueUs: world.nowUs + this.delayUs, order: ++sequence };
        pending.set(this.id, entry);
        push(entry);
        return this;
    }
    close() {
        this.cleared = true;
        pending.delete(this.id);
        return this;
    }
    ref() {
        this.referenced = true;
        return this;
    }
    unref() {
        this.referenced = false;
        return this;
    }
    hasRef() {
        return this.referenced;
    }
    get _destroyed() {
        return !pending.has(this.id);
    }
    [Symbol.dispose]() {
        this.close();
    }
    [Symbol.toPrimitive]() {
        return this.id;
    }
}

function sleep(ms, value, { signal } = {}) {
    return new Promise((resolve, reject) => {
        const timer = new Timeout(finish, ms, [], false);
        function finish() {
            signal?.removeEventListener('abort', abort);
            resolve(value);
        }
        function abort() {
            timer.close();
            const error = new Error('The operation was aborted', { cause: signal.reason });
            reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }));
        }
        if (signal?.aborted) abort();
        else signal?.addEventListener('abort', abort, { once: true });
    });
}

function replaceTimers() {
    const clear = (timer) => void (timer instanceof Timeout ? timer : pending.get(Number(timer))?.timer)?.close();
    const immediate = (value) => new Promise((resolve) => virtual.setImmediate(resolve, value));
    const virtual = {
        setTimeout: (callback, ms, ...args) => new Timeout(callback, ms, args, false),
        setInterval: (callback, ms, ...args) => new Timeout(callback, ms, args, true),
        clearTimeout: clear,
        clearInterval: clear,
        setImmediate(...args) {
            spin(10);
            return setImmediate(...args);
        },
    };
    virtual.setTimeout[util.promisify.custom] = sleep;
    virtual.setImmediate[util.promisify.custom] = timerPromises.setImmediate = immediate;
    timerPromises.scheduler.yield = immediate;
    const { wait } = Atomics;
    Atomics.wait = (array, index, value, ms = Infinity) => {
        const result = wait(array, index, value, 0);
        if (result !== 'timed-out') return result;
        if (ms === Infinity) refusal('waits for another thread in Atomics.wait()')();
        if (!block(ms)) exit(0);
        return result;
    };
    Object.assign(globalThis, virtual);
    Object.assign(timers, virtual);
    timerPromises.setTimeout = sleep;
    timerPromises.scheduler.wait = (ms, options) => sleep(ms, undefined, options);
    timerPromises.setInterval = async function* (ms, value, options) {
        for (;;) yield await sleep(ms, value, options);
    };
    AbortSignal.timeout = (ms) => {
        const controller = new AbortController();
        new Timeout(
            () => controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
            ms,
            [],
        );
        return controller.signal;
    };
}

// ---- Clocks and random numbers ----

function readClockUs(wall = false) {
    spin();
    return wall ? world.wallUs : world.nowUs;
}

function replaceClocks() {
    const RealDate = Date;
    Date.now = () => Math.floor(readClockUs(true) / 1000);
    globalThis.Date = new Proxy(RealDate, {
        construct: (_, args, target) => Reflect.construct(RealDate, args.length ? args : [Date.now()], target),
        apply: () => new Date().toString(),
    });
    RealDate.prototype.constructor = Date;
    // Node 18 does not allow an assignment to this method.
    Object.defineProperty(performance, 'now', {
        value: () => readClockUs() / 1000,
        configurable: true,
        writable: true,
    });
    Object.defineProperty(performance, 'timeOrigin', { get: () => (world.wallUs - world.nowUs) / 1000 });
    process.uptime = () => readClockUs() / 1e6;
    process.hrtime = ([seconds, nanoseconds] = [0, 0]) => {
        const us = readClockUs() - seconds * 1e6 - nanoseconds / 1000;
        return [Math.floor(us / 1e6), (us % 1e6) * 1000];
    };
    process.hrtime.bigint = () => BigInt(readClockUs()) * 1000n;
}

// These functions read the real clock unless they are given a time.
function supplyDefaultTimes() {
    const formats = Intl.DateTimeFormat.prototype;
    const { format, formatToParts } = Object.getOwnPropertyDescriptors(formats);
    Object.defineProperty(formats, 'format', {
        get() {
            return (date = Date.now()) => format.get.call(this)(date);
        },
    });
    formats.formatToParts = function (date = Date.now()) {
        return formatToParts.value.call(this, date);
    };
    const { mark, measure } = performance;
    const timed = {
        mark: (name, options) => mark.call(performance, name, { startTime: performance.now(), ...options }),
        measure(name, start, end) {
            const options = typeof start === 'object' ? { end, ...start } : { start, end };
            if (options.duration === undefined) options.end ??= performance.now();
            return measure.call(performance, name, options);
        },
    };
    Object.defineProperties(performance, Object.getOwnPropertyDescriptors(timed));
}

function redirectOwnSignals() {
    const { kill, pid } = process;
    process.kill = (target, signal) => kill(target === process.pid ? pid : target, signal);
}

function replaceRandomness() {
    const { randomInt } = crypto;
    const random = () => ((random32() >>> 5) * 2 ** 26 + (random32() >>> 6)) / 2 ** 53;
    const fill = (target, offset = 0, size = (target.length ?? target.byteLength) - offset) => {
        const width = target.BYTES_PER_ELEMENT ?? 1;
        const bytes = new Uint8Array(target.buffer ?? target, (target.byteOffset ?? 0) + offset * width, size * width);
        for (let i = 0; i < bytes.length; i++) bytes[i] = random32();
        return target;
    };
    const randomUUID = () =>
        'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (digit) =>
            (digit === 'x' ? random32() % 16 : 8 + (random32() % 4)).toString(16),
        );
    const deliver = (value, callback) => (callback ? void setImmediate(callback, null, value) : value);
    Math.random = random;
    if (crypto.randomUUIDv7) {
        crypto.randomUUIDv7 = () => {
            const time = Date.now().toString(16).padStart(12, '0');
            return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`;
        };
    }
    Object.assign(crypto.webcrypto, { randomUUID, getRandomValues: fill });
    Object.assign(crypto, {
        randomUUID,
        randomFillSync: fill,
        randomFill: (...args) => deliver(fill(...args.slice(0, -1)), args.at(-1)),
        randomBytes: (size, callback) => deliver(fill(Buffer.alloc(size)), callback),
        randomInt(...args) {
            const callback = typeof args.at(-1) === 'function' ? args.pop() : null;
            randomInt(...args); // The original rejects an invalid range.
            const [min, max] = args.length > 1 ? args : [0, args[0]];
            return deliver(min + Math.floor(random() * (max - min)), callback);
        },
    });
}

// The node's folder has another name in every run, but a path through its descriptor does not.
function replaceTemporaryFolders() {
    const { ORRERY_TMPDIR, ORRERY_INHERITED_TMPDIR = '', TMPDIR = '' } = process.env;
    const chosen = TMPDIR !== ORRERY_INHERITED_TMPDIR;
    if (ORRERY_TMPDIR && !chosen) process.env.TMPDIR = `/proc/self/fd/${fs.openSync(ORRERY_TMPDIR)}`;
    const create = (prefix) => {
        for (;;) {
            const path = `${prefix}${random32().toString(36).padStart(6, '0').slice(-6)}`;
            if (fs.existsSync(path)) continue;
            fs.mkdirSync(path, 0o700);
            return path;
        }
    };
    fs.mkdtempSync = create;
    fs.promises.mkdtemp = async (prefix) => create(prefix);
    fs.mkdtemp = util.callbackify(fs.promises.mkdtemp);
}

// ---- Streams ----

function outputStream(fd, write) {
    const stream = new Writable({
        decodeStrings: false,
        write(chunk, _, done) {
            write(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString());
            done();
        },
    });
    // Most writes are plain strings, which need none of the stream's buffering.
    stream.write = (...args) => {
        if (args.length > 1 || typeof args[0] !== 'string' || stream.writableCorked) {
            return Writable.prototype.write.apply(stream, args);
        }
        write(args[0]);
        return true;
    };
    return Object.assign(stream, { fd, _handle: { setBlocking() {} } });
}

let unread = Buffer.alloc(0);

// A blocking read also blocks the timers, as it does in a real process.
function readBlocking(target, ...args) {
    const options = typeof args[0] === 'object' ? args[0] : { offset: args[0], length: args[1] };
    const { offset = 0, length = target.length - offset } = options ?? {};
    while (!unread.length) {
        if (!world.inbox && !endStep()) exit(0);
        unread = Buffer.from(world.inbox);
        world.inbox = '';
    }
    const count = unread.copy(target, offset, 0, length);
    unread = unread.subarray(count);
    return count;
}

function replaceStreams() {
    const stdout = outputStream(1, writeOut);
    const stderr = outputStream(2, (text) => writeAll(2, text));
    Object.defineProperties(process, {
        stdin: { get: () => stdin, configurable: true },
        stdout: { get: () => stdout, configurable: true },
        stderr: { get: () => stderr, configurable: true },
    });
    fs.readSync = (fd, ...args) => (fd === 0 ? readBlocking(...args) : readSync(fd, ...args));
    fs.writeSync = (fd, data, ...args) => {
        if (fd !== 1) return writeSync(fd, data, ...args);
        const bytes = typeof data === 'string' ? Buffer.from(data) : Buffer.from(data).subarray(args[0]);
        const length = typeof data === 'string' ? bytes.length : (args[1] ?? bytes.length);
        writeOut(bytes.toString('utf8', 0, length));
        return length;
    };
    fs.createReadStream = (path, options) => {
        if (!STDIN_PATHS.includes(path) && options?.fd !== 0) return createReadStream(path, options);
        const encoding = typeof options === 'string' ? options : options?.encoding;
        return encoding ? stdin.setEncoding(encoding) : stdin;
    };
    fs.openSync = (path, ...args) => (STDIN_PATHS.includes(path) ? 0 : openSync(path, ...args));
}

// These would read the simulator's steps on another thread.
function refuseBackgroundReads() {
    const guard = (original, name) =>
        new Proxy(original, {
            apply(_, self, args) {
                if (args[0] === 0 || STDIN_PATHS.includes(args[0]))
                    refusal(`uses ${name}() instead of process.stdin`)();
                return Reflect.apply(original, self, args);
            },
        });
    fs.read = guard(fs.read, 'fs.read');
    fs.open = guard(fs.open, 'fs.open');
    fs.promises.open = guard(fs.promises.open, 'fs.promises.open');
}

function refuseConcurrency() {
    const processes = require('node:child_process');
    for (const name of ['spawn', 'exec', 'execFile', 'fork', 'spawnSync', 'execSync', 'execFileSync']) {
        processes[name] = refusal(`starts another process with ${name}()`);
    }
    const net = require('node:net');
    net.Server.prototype.listen = refusal('opens a network socket with listen()');
    net.Socket.prototype.connect = refusal('opens a network socket with connect()');
    require('node:dgram').createSocket = refusal('opens a network socket with createSocket()');
    require('node:worker_threads').Worker = refusal('starts a worker thread with new Worker()');
}

// ---- Steps and resets ----

// Greets the simulator and waits for the first step, which the program then sees as it loads.
function beginRun() {
    pending.clear();
    heap = [];
    sequence = 0;
    stdin = Object.assign(new Readable({ read() {} }), { fd: 0, ref() {}, unref() {} });
    greet();
    // Programs put the process ID into identifiers. This one is above Linux's limit, so it names no real process.
    const pid = 2 ** 23 + (isFreshBoot() ? 0 : random32() >>> 9);
    Object.defineProperty(process, 'pid', { value: pid, configurable: true });
}

const compiled = new Map(); // The CommonJS files that Node has loaded before.

// Reusing a module's function after a reset keeps the machine code that V8 has generated for it.
function runAgain(module, source, filename) {
    if (compiled.get(filename)?.source !== source) {
        const parameters = ['exports', 'require', 'module', '__filename', '__dirname'];
        compiled.set(filename, { source, run: vm.compileFunction(source, parameters, { filename }) });
    }
    const load = Object.assign((name) => module.require(name), Module.createRequire(filename));
    return compiled.get(filename).run.call(module.exports, module.exports, load, module, filename, dirname(filename));
}

// Returns a function that undoes what the program did to this process, or returns false if it cannot.
function prepareReset() {
    const builtins = [Object, Array, Set, Map, String, Number, BigInt, Promise];
    const countMembers = () => builtins.flatMap((type) => [type, type.prototype].flatMap(Reflect.ownKeys)).length;
    const members = countMembers();
    const globals = new Set(Reflect.ownKeys(globalThis));
    const emitters = [process, process.stdout, process.stderr];
    const listeners = (emitter) => emitter.eventNames().flatMap((name) => emitter.listeners(name));
    const ownListeners = new Set(emitters.flatMap(listeners));
    const ownConsole = { ...console };
    const { write } = process.stdout;

    // Node cannot unload an ES module.
    let importsModules = false;
    const compile = Module.prototype._compile;
    Module.prototype._compile = function (source, file, ...rest) {
        importsModules ||= /\bimport\s*\(|^\s*(import|export)\s/m.test(source);
        if (importsModules || !compiled.has(file)) {
            if (/\.c?js$/.test(file)) compiled.set(file, null);
            return compile.call(this, source, file, ...rest);
        }
        return runAgain(this, source, file);
    };

    return () => {
        if (importsModules || !process.mainModule || countMembers() !== members) return false;
        for (const key of Reflect.ownKeys(globalThis)) {
            if (!globals.has(key) && !Reflect.deleteProperty(globalThis, key)) return false;
        }
        for (const emitter of emitters) {
            for (const name of emitter.eventNames()) {
                for (const listener of emitter.listeners(name)) {
                    if (!ownListeners.has(listener)) emitter.off(name, listener);
                }
            }
        }
        for (const path of Object.keys(require.cache)) delete require.cache[path];
        Object.assign(console, ownConsole);
        process.stdout.write = write;
        return true;
    };
}

let reset;

// Returns one thing to do, so that the promises of one callback settle before the next callback runs.
function dueWork() {
    const next = earliest();
    if (next?.dueUs <= world.nowUs) return next.timer.fire;
    if (!world.inbox) return null;
    const input = world.inbox;
    world.inbox = '';
    const direct = stdin.readableFlowing && !stdin.readableLength && !stdin.readableEncoding;
    return () => (direct && stdin.listenerCount('data') ? stdin.emit('data', Buffer.from(input)) : stdin.push(input));
}

function whenIdle() {
    for (;;) {
        const work = dueWork();
        if (work) return setImmediate(work);
        if (!endStep(earliest()?.dueUs)) break;
    }
    if (!reset()) exit(0); // The simulator then starts a new process.
    beginRun();
    setImmediate(Module._load, process.mainModule.filename, null, true);
}

if (process.env.ORRERY_STEP) {
    delete process.env.ORRERY_STEP;
    if (process.env.ORRERY_REPLAY) require('./replay.cjs');
    replaceTimers();
    replaceClocks();
    supplyDefaultTimes();
    redirectOwnSignals();
    replaceRandomness();
    replaceTemporaryFolders();
    replaceStreams();
    refuseBackgroundReads();
    refuseConcurrency();
    Module.syncBuiltinESMExports();
    process.on('beforeExit', whenIdle).on('exit', () => flush());
    reset = prepareReset();
    beginRun();
}
