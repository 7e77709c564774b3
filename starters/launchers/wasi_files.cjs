// The file descriptors of a WASI program. Its root directory is the node's working directory, so
// nodes that all open /tmp/log do not share a file.
'use strict';

const fs = require('node:fs');
const { dirname, join } = require('node:path');
const { world } = require('./world.cjs');

const ERRNO = {
    EAGAIN: 6,
    EBADF: 8,
    EEXIST: 20,
    EINVAL: 28,
    EISDIR: 31,
    ENOENT: 44,
    ENOTDIR: 54,
    ENOTEMPTY: 55,
    EPIPE: 64,
    ESPIPE: 70,
};
const [TYPE_DEVICE, TYPE_DIRECTORY, TYPE_FILE] = [2, 3, 4];
const [APPEND, DSYNC, NONBLOCK, SYNC] = [1, 2, 4, 16];
const PIPE_DEVICE = '/dev/orrery-pipe'; // build_go.sh makes os.Pipe() open this path.
const PIPE_CAPACITY = 1 << 16;
const [MAY_READ, MAY_WRITE] = [2n, 64n];
const { O_CREAT, O_DIRECTORY, O_EXCL, O_TRUNC, O_RDONLY, O_RDWR } = fs.constants;
const OPEN_FLAGS = [O_CREAT, O_DIRECTORY, O_EXCL, O_TRUNC]; // In the order of WASI's bits.

function fail(code) {
    throw Object.assign(new Error(code), { code });
}

// A real file stores the simulated time of its last change. Anything else seems to have just changed.
function describe(status) {
    if (status.isDirectory()) return { type: TYPE_DIRECTORY, size: 0, changedUs: world.wallUs };
    return { type: TYPE_FILE, size: status.size, changedUs: Math.round(status.mtimeMs * 1000) };
}

function touch(real) {
    // Node.js would take a negative number for the real time, and it drops fractions of a microsecond.
    const seconds = String((world.wallUs + 0.4) / 1e6);
    fs.futimesSync(real, seconds, seconds);
}

// Returns the two ends. An end that is not ready fails with EAGAIN, and the program then polls it.
function createPipe(heap) {
    let buffered = Buffer.alloc(0);
    const common = { path: PIPE_DEVICE, flags: NONBLOCK, closed: false };
    const reader = {
        ...common,
        isReady: () => buffered.length > 0 || writer.closed,
        read(at, length) {
            if (!reader.isReady()) fail('EAGAIN');
            const count = buffered.copy(heap(), at, 0, length);
            buffered = buffered.subarray(count);
            return count;
        },
    };
    const writer = {
        ...common,
        isReady: () => buffered.length < PIPE_CAPACITY || reader.closed,
        write(at, length) {
            if (reader.closed) fail('EPIPE');
            if (!writer.isReady()) fail('EAGAIN');
            // A write that fits into an empty pipe stays in one piece.
            const count = Math.min(length, PIPE_CAPACITY);
            buffered = Buffer.concat([buffered, heap().subarray(at, at + count)]);
            return count;
        },
    };
    return [reader, writer];
}

class FileTable {
    // `devices` maps a path to its read and write functions. `heap` returns the program's memory.
    constructor(devices, heap) {
        Object.assign(this, { devices, heap, entries: [] });
        for (const path of ['/dev/stdin', '/dev/stdout', '/dev/stderr', '/']) this.open(path, 0, 0);
    }

    get(fd) {
        return this.entries[fd] ?? fail('EBADF');
    }

    resolve(directory, name) {
        const path = join(this.get(directory).path, name);
        if (/^\/tmp(\/|$)/.test(path)) fs.mkdirSync('tmp', { recursive: true });
        return path;
    }

    open(path, how, flags, rights = MAY_READ | MAY_WRITE) {
        if (path === PIPE_DEVICE) return this.entries.push(...createPipe(this.heap)) - 2;
        const file = { path, flags, position: 0, ...this.devices[path] };
        if (!this.devices[path]) {
            const mode = OPEN_FLAGS.reduce((all, flag, bit) => (how & (1 << bit) ? all | flag : all), 0);
            // A program may log to any folder that exists on the real machine.
            if (mode & O_CREAT) fs.mkdirSync(`.${dirname(path)}`, { recursive: true });
            const before = fs.statSync(`.${path}`, { throwIfNoEntry: false });
            file.real = fs.openSync(`.${path}`, mode | (before?.isDirectory() ? O_RDONLY : O_RDWR));
            if (!before || mode & O_TRUNC) touch(file.real);
            file.read = (...range) => this.move(fs.readSync, file, ...range);
            file.write = (...range) => {
                if (file.flags & APPEND) file.position = fs.fstatSync(file.real).size;
                const count = this.move(fs.writeSync, file, ...range);
                touch(file.real);
                if (file.flags & (DSYNC | SYNC)) fs.fsyncSync(file.real);
                return count;
            };
        }
        if (!(rights & MAY_READ)) delete file.read;
        if (!(rights & MAY_WRITE)) delete file.write;
        return this.entries.push(file) - 1;
    }

    move(call, file, at, length, offset) {
        const count = call(file.real, this.heap(), at, length, offset ?? file.position);
        if (offset === undefined) file.position += count;
        return count;
    }

    seek(fd, offset, whence) {
        const file = this.get(fd);
        if (!file.real) fail('ESPIPE');
        const position = offset + [0, file.position, this.status(fd).size][whence];
        return position >= 0 ? (file.position = position) : fail('EINVAL');
    }

    // The simulator intercepts the call, to learn what survives a power failure.
    sync(fd) {
        const { real } = this.get(fd);
        if (real) fs.fsyncSync(real);
    }

    truncate(fd, size) {
        fs.ftruncateSync(this.get(fd).real ?? fail('EINVAL'), size);
        touch(this.get(fd).real);
    }

    status(fd) {
        const { real, path } = this.get(fd);
        return real ? describe(fs.fstatSync(real)) : this.statusOf(path);
    }

    statusOf(path) {
        if (this.devices[path] || path === PIPE_DEVICE) return { type: TYPE_DEVICE, size: 0, changedUs: world.wallUs };
        return describe(fs.statSync(`.${path}`));
    }

    // The names are sorted, because the order on the real disk differs between machines.
    list(fd) {
        const { path } = this.get(fd);
        const names = fs.readdirSync(`.${path}`).sort();
        return names.map((name) => ({ name, type: this.statusOf(join(path, name)).type }));
    }

    // Calls a function of node:fs whose arguments are all paths.
    change(call, ...paths) {
        fs[call](...paths.map((path) => `.${path}`));
    }

    close(fd) {
        const file = this.get(fd);
        if (file.real) fs.closeSync(file.real);
        file.closed = true;
        delete this.entries[fd];
    }

    closeAll() {
        this.entries.forEach((_, fd) => this.close(fd));
    }
}

module.exports = { ERRNO, FileTable, NONBLOCK };
