// The file descriptors of a WASI program. Its root directory is the node's working directory, so
// nodes that all open /tmp/log do not share a file.
'use strict';

const fs = require('node:fs');
const { dirname, join } = require('node:path');

const ERRNO = {
    EAGAIN: 6,
    EBADF: 8,
    EEXIST: 20,
    EINVAL: 28,
    EISDIR: 31,
    ENOENT: 44,
    ENOTDIR: 54,
    ENOTEMPTY: 55,
    ESPIPE: 70,
};
const [TYPE_DEVICE, TYPE_DIRECTORY, TYPE_FILE] = [2, 3, 4];
const APPEND = 1;
const [MAY_READ, MAY_WRITE] = [2n, 64n];
const { O_CREAT, O_DIRECTORY, O_EXCL, O_TRUNC, O_RDONLY, O_RDWR } = fs.constants;
const OPEN_FLAGS = [O_CREAT, O_DIRECTORY, O_EXCL, O_TRUNC]; // In the order of WASI's bits.

function fail(code) {
    throw Object.assign(new Error(code), { code });
}

const describe = (status) =>
    status.isDirectory() ? { type: TYPE_DIRECTORY, size: 0 } : { type: TYPE_FILE, size: status.size };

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
        const file = { path, flags, position: 0, ...this.devices[path] };
        if (!this.devices[path]) {
            const mode = OPEN_FLAGS.reduce((all, flag, bit) => (how & (1 << bit) ? all | flag : all), 0);
            // A program may log to any folder that exists on the real machine.
            if (mode & O_CREAT) fs.mkdirSync(`.${dirname(path)}`, { recursive: true });
            const isDirectory = fs.statSync(`.${path}`, { throwIfNoEntry: false })?.isDirectory();
            file.real = fs.openSync(`.${path}`, mode | (isDirectory ? O_RDONLY : O_RDWR));
            file.read = (...range) => this.move(fs.readSync, file, ...range);
            file.write = (...range) => {
                if (file.flags & APPEND) file.position = fs.fstatSync(file.real).size;
                return this.move(fs.writeSync, file, ...range);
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

    truncate(fd, size) {
        fs.ftruncateSync(this.get(fd).real ?? fail('EINVAL'), size);
    }

    status(fd) {
        const { real, path } = this.get(fd);
        return real ? describe(fs.fstatSync(real)) : this.statusOf(path);
    }

    statusOf(path) {
        return this.devices[path] ? { type: TYPE_DEVICE, size: 0 } : describe(fs.statSync(`.${path}`));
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
        const { real } = this.get(fd);
        if (real) fs.closeSync(real);
        delete this.entries[fd];
    }

    closeAll() {
        this.entries.forEach((_, fd) => this.close(fd));
    }
}

module.exports = { ERRNO, FileTable };
