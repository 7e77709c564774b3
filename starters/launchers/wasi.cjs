// wasi.cjs PROGRAM.wasm [ARGUMENT...]: runs a WASI preview 1 command in the virtual time of Orrery's simulator.
// A step ends when the program would block in fd_read() or poll_oneoff(). A reset creates a new instance.
// The offsets and constants are those of wasi/api.h.
'use strict';

const { readFileSync } = require('node:fs');
const { setFlagsFromString } = require('node:v8');
const { ERRNO, FileTable, NONBLOCK } = require('./wasi_files.cjs');
const { world, block, endStep, exit, flush, greet, isFreshBoot, random32, refuse, writeAll, writeOut } = require('./world.cjs');

const RESET = Symbol('reset'); // Thrown to unwind the program's stack.
const [EVENT_CLOCK, EVENT_READ] = [0, 1];
const [SUBSCRIPTION_SIZE, EVENT_SIZE] = [48, 32];
const ORIGIN_US = 1e6; // Go aborts if the monotonic clock reads zero.
const SPINS_MAX = 2000;
const BUSY_MS_MAX = 4000; // This is less than a client's usual timeout, for which the program would be blamed.
const STACKS_QUESTION = '{"stacks":true}\n'; // replay_ask_goroutines() sends this instead of a message.

let stackDump = null; // Collects stderr once the question has arrived.
let memory, bytes, view, files;
let logLineIsOpen = false;
let busyMs = 0; // For how long the program has spun without looking for input.

function attachMemory() {
    view = new DataView(memory.buffer);
    return (bytes = Buffer.from(memory.buffer));
}

// Growing the memory detaches its old buffer.
const heap = () => (bytes.length ? bytes : attachMemory());
const numbers = () => heap() && view;
const get32 = (at) => numbers().getUint32(at, true);
const set32 = (at, value) => numbers().setUint32(at, value, true);
const set64 = (at, value) => numbers().setBigUint64(at, BigInt(value), true);
const path = (fd, at, length) => files.resolve(fd, heap().toString('utf8', at, at + length));
const clockUs = (id) => (id === 0 ? world.wallUs : world.nowUs + ORIGIN_US);

// A program that keeps polling may be waiting for time to pass.
function spin(call, count) {
    world.spins += count;
    if (world.spins <= SPINS_MAX) return;
    if (++busyMs > BUSY_MS_MAX) {
        refuse(
            `The program called ${call}() in a loop for ${BUSY_MS_MAX / 1000} simulated seconds without reading ` +
                'its input. WebAssembly has no preemption, so sleep instead of spinning. In Go, signal.Notify() also spins.',
        );
    }
    if (!block(1)) throw RESET;
}

function fillRandom(at, length) {
    for (let i = 0; i < length; i++) heap()[at + i] = random32();
    return length;
}

function readStdin(at, length) {
    const count = heap().write(world.inbox, at, length, 'latin1');
    world.inbox = world.inbox.slice(count);
    return count;
}

const writer = (write) => (at, length) => {
    write(heap().toString('latin1', at, at + length));
    return length;
};

function writeLog(text) {
    if (stackDump !== null) stackDump += text;
    else writeAll(2, text);
    if (text) logLineIsOpen = !text.endsWith('\n');
}

const devices = {
    '/dev/stdin': { read: readStdin },
    '/dev/stdout': { write: writer(writeOut) },
    '/dev/stderr': { write: writer(writeLog) },
    // An adapter's annotations must begin a line, even if the adapted program has left one unfinished.
    '/dev/annotations': { write: writer((text) => writeLog(logLineIsOpen ? `\n${text}` : text)) },
    '/dev/null': { read: () => 0, write: (_, length) => length },
    '/dev/urandom': { read: fillRandom },
};

// Reads or writes each buffer of an I/O vector. Without an offset, the file's own position is used.
function transfer(move, vector, count, result, offset) {
    if (!move) return ERRNO.EBADF;
    let total = 0;
    for (let at = vector; at < vector + 8 * count; at += 8) {
        total += move(get32(at), get32(at + 4), offset === undefined ? offset : Number(offset) + total);
    }
    set32(result, total);
}

function read(fd, vector, count, result) {
    const file = files.get(fd);
    if (file.read === readStdin) {
        busyMs = 0;
        if (!world.inbox && file.flags & NONBLOCK) {
            spin('fd_read', 20);
            return ERRNO.EAGAIN;
        }
        while (!world.inbox) if (!endStep()) throw RESET;
    }
    return transfer(file.read, vector, count, result);
}

function readSubscription(at) {
    const type = heap()[at + 8];
    const id = get32(at + 16);
    if (type !== EVENT_CLOCK) {
        const file = files.get(id);
        const input = type === EVENT_READ && file.read === readStdin;
        // Only the program can make a pipe ready, so that cannot happen while it waits.
        return { at, type, input, dueUs: input || file.isReady?.() === false ? Infinity : 0 };
    }
    const us = Number((view.getBigUint64(at + 24, true) + 999n) / 1000n);
    const absolute = bytes[at + 40] & 1;
    return { at, type, input: false, dueUs: world.nowUs + us - (absolute ? clockUs(id) : 0) };
}

const isReady = ({ input, dueUs }) => (input ? world.inbox !== '' : dueUs <= world.nowUs);
const isAskedForStacks = () => world.inbox.endsWith(STACKS_QUESTION);

function reportStacks() {
    const lines = require('./goroutines.cjs').findWaitingLines(stackDump);
    writeOut(`\n@stack ${JSON.stringify(lines)}\n`);
}

function poll(list, events, count, result) {
    if (count === 0) return ERRNO.EINVAL;
    const subscriptions = [];
    let wakeUs = Infinity;
    for (let i = 0; i < count; i++) {
        subscriptions.push(readSubscription(list + i * SUBSCRIPTION_SIZE));
        wakeUs = Math.min(wakeUs, subscriptions[i].dueUs);
    }
    busyMs = 0;
    spin('poll_oneoff', 20);
    while (!subscriptions.some(isReady) && !isAskedForStacks()) if (!endStep(wakeUs)) throw RESET;
    if (isAskedForStacks()) {
        // This error is fatal to Go's runtime, which then prints the stacks of all goroutines.
        stackDump ??= '';
        return ERRNO.EINVAL;
    }
    const ready = subscriptions.filter(isReady);
    ready.forEach(({ at, type, input }, i) => {
        const event = events + i * EVENT_SIZE;
        bytes.fill(0, event, event + EVENT_SIZE).copyWithin(event, at, at + 8);
        bytes[event + 10] = type;
        set32(event + 16, input ? world.inbox.length : 0);
    });
    set32(result, ready.length);
}

// Inode numbers stay zero, because they would differ between runs. All three timestamps are the same.
function writeFileStatus(at, { type, size, changedUs }) {
    heap().fill(0, at, at + 64)[at + 16] = type;
    set64(at + 32, size);
    for (const offset of [40, 48, 56]) set64(at + offset, BigInt(changedUs) * 1000n);
}

function stringListCalls(prefix, strings) {
    return {
        [`${prefix}_sizes_get`](count, size) {
            set32(count, strings.length);
            set32(size, Buffer.byteLength(strings.join('')) + strings.length);
        },
        [`${prefix}_get`](pointers, at) {
            strings.forEach((string, i) => {
                set32(pointers + 4 * i, at);
                at += heap().write(`${string}\0`, at);
            });
        },
    };
}

const environment = [];

// A call returns an error number. WebAssembly converts undefined to 0, which means success.
const processCalls = {
    // The file's path and the user's environment would shift the program's memory, and with it the whole run.
    ...stringListCalls('args', ['node', ...process.argv.slice(3)]),
    ...stringListCalls('environ', environment),
    clock_res_get: (_, at) => set64(at, 1000),
    clock_time_get(id, _, at) {
        spin('clock_time_get', 1);
        set64(at, BigInt(clockUs(id)) * 1000n);
    },
    random_get: (at, length) => void fillRandom(at, length),
    sched_yield: () => spin('sched_yield', 20),
    proc_exit(code) {
        if (stackDump !== null) reportStacks();
        flush();
        exit(code);
    },
};

// Each name follows a header with the next position, an inode number, the name's length and the type.
function readDirectory(fd, at, length, position, result) {
    const entries = files.list(fd).map(({ name, type }, i) => {
        const header = Buffer.alloc(24);
        header.writeUInt32LE(i + 1, 0);
        header.writeUInt32LE(i + 1, 8);
        header.writeUInt32LE(Buffer.byteLength(name), 16);
        header[20] = type;
        return Buffer.concat([header, Buffer.from(name)]);
    });
    set32(result, Buffer.concat(entries.slice(Number(position))).copy(heap(), at, 0, length));
}

// These may also throw an error of the file system.
const fileCalls = {
    poll_oneoff: poll,
    fd_read: read,
    fd_readdir: readDirectory,
    fd_write: (fd, vector, count, result) => transfer(files.get(fd).write, vector, count, result),
    fd_pread: (fd, vector, count, offset, result) => transfer(files.get(fd).read, vector, count, result, offset),
    fd_pwrite: (fd, vector, count, offset, result) => transfer(files.get(fd).write, vector, count, result, offset),
    fd_seek: (fd, offset, whence, result) => set64(result, files.seek(fd, Number(offset), whence)),
    fd_tell: (fd, result) => set64(result, files.seek(fd, 0, 1)),
    fd_sync: (fd) => files.sync(fd),
    fd_datasync: (fd) => files.sync(fd),
    fd_close: (fd) => files.close(fd),
    fd_fdstat_get(fd, at) {
        heap().fill(0, at, at + 8);
        bytes[at] = files.status(fd).type;
        bytes[at + 2] = files.get(fd).flags;
        bytes.fill(255, at + 8, at + 24); // The descriptor has all rights.
    },
    fd_fdstat_set_flags: (fd, flags) => void (files.get(fd).flags = flags),
    fd_filestat_get: (fd, at) => writeFileStatus(at, files.status(fd)),
    fd_filestat_set_size: (fd, size) => files.truncate(fd, Number(size)),
    // Descriptor 3 is the only preopened directory, and its name has one byte.
    fd_prestat_get: (fd, at) => (fd === 3 ? set64(at, 2 ** 32) : ERRNO.EBADF),
    fd_prestat_dir_name: (_, at) => void heap().write('/', at),
    path_open: (fd, _, at, length, how, rights, _inherited, flags, result) =>
        set32(result, files.open(path(fd, at, length), how, flags, rights)),
    path_filestat_get: (fd, _, at, length, result) => writeFileStatus(result, files.statusOf(path(fd, at, length))),
    path_create_directory: (...name) => files.change('mkdirSync', path(...name)),
    path_remove_directory: (...name) => files.change('rmdirSync', path(...name)),
    path_unlink_file: (...name) => files.change('unlinkSync', path(...name)),
    path_rename: (fd, at, length, ...target) => files.change('renameSync', path(fd, at, length), path(...target)),
};

function withErrorNumber(name) {
    const call = fileCalls[name];
    return (...args) => {
        try {
            return call(...args);
        } catch (error) {
            if (error.code in ERRNO) return ERRNO[error.code];
            if (error.syscall) refuse(`The machine could not carry out ${name}() for the program (${error.code}).`);
            throw error;
        }
    };
}

// Programs import many functions that they never call, so a missing function is refused only when it is called.
function link(compiled) {
    const imports = Object.create(null);
    for (const { module, name, kind } of WebAssembly.Module.imports(compiled)) {
        if (kind !== 'function') refuse(`The program imports the ${kind} ${name}. Build it for WASI without threads.`);
        const isWasi = module === 'wasi_snapshot_preview1';
        const call = isWasi && (name in fileCalls ? withErrorNumber(name) : processCalls[name]);
        (imports[module] ??= {})[name] =
            call || (() => refuse(`The program calls ${name}() from ${module}, which cannot be simulated.`));
    }
    return imports;
}

function refuseModule(error) {
    refuse(`Node.js ${process.versions.node} cannot load it as a WASI preview 1 module (${error.message}).`);
}

function compile(file) {
    // Most of a Go program's code never runs.
    for (const flag of ['--wasm-lazy-compilation', '--wasm-lazy-validation']) setFlagsFromString(flag);
    // The optimizing compiler would run in every node's process, and it costs more than it saves in a usual test.
    for (const flag of ['--no-wasm-tier-up', '--no-wasm-dynamic-tiering']) setFlagsFromString(flag);
    try {
        return new WebAssembly.Module(readFileSync(file));
    } catch (error) {
        refuseModule(error);
    }
}

function run(compiled, imports, isGo) {
    greet();
    // WASI has no process ID, so build_go.sh makes Go look for the second variable.
    environment.splice(0, Infinity, 'HOME=/', ...(isFreshBoot() ? ['FRESH_BOOT=1'] : []));
    files = new FileTable(devices, heap);
    // Go runs its other goroutines during a read only if stdin is non-blocking from the start.
    if (isGo) files.get(0).flags = NONBLOCK;
    const { exports } = new WebAssembly.Instance(compiled, imports);
    if (!exports._start || !exports.memory) {
        refuse('The module does not export _start() and its memory. Build it as a command for WASI (wasip1).');
    }
    memory = exports.memory;
    attachMemory();
    busyMs = 0;
    logLineIsOpen = false;
    exports._start();
    processCalls.proc_exit(0);
}

function main() {
    world.encoding = 'latin1';
    const compiled = compile(process.argv[2]);
    const imports = link(compiled);
    const sections = (name) => WebAssembly.Module.customSections(compiled, name);
    const isGo = sections('producers').some((section) => Buffer.from(section).includes('Go cmd/compile'));
    for (;;) {
        try {
            run(compiled, imports, isGo);
        } catch (error) {
            if (/call stack|out of memory/i.test(error.message)) {
                refuse(`The program reached a limit of the WebAssembly engine (${error.message}).`);
            } else if (error instanceof WebAssembly.CompileError) {
                refuseModule(error); // A function is validated only when it is first called.
            } else if (error !== RESET) {
                writeAll(2, `${error.stack.replace(/\n.*(\.cjs:|node:).*/g, '')}\n`);
                processCalls.proc_exit(1);
            }
            files.closeAll();
        }
    }
}

main();
