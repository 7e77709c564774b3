// Runs CPython in its own WebAssembly instance. The functions in this file are all that a Python program can reach.
//
// The module comes from Pyodide, but Pyodide's JavaScript is not used, because it gives a program access to the
// browser's storage and the network. This file relies on the module's private imports and on CPython's memory layout
// instead. The package is therefore pinned, and scripts/python/build.ts fails if the imports or the version change.

export interface PythonModules {
    cpython: WebAssembly.Module;
    siphash: WebAssembly.Module; // See scripts/python/siphash.c.
}

/** An exception from any of these functions passes through Python, so the program cannot catch it. */
export interface PythonHost {
    files: Map<string, Uint8Array>; // These are read-only, and their paths are absolute.
    readStdin: (size: number) => Uint8Array;
    write: (fd: number, bytes: Uint8Array) => void;
    /** Called once per `operationsPerPoll` loop iterations and function calls, when CPython checks for signals. */
    poll: () => void;
    /** Called before the heap grows. `bytes` is its total growth since the snapshot. */
    onGrow: (bytes: number) => void;
}

export const operationsPerPoll = 50;

export class Exit extends Error {
    constructor(readonly code: number) {
        super(`Python exited with code ${code}.`);
    }
}

/** The message completes a sentence that starts with "The program". */
export class Unsupported extends Error {}

type CFunction = (...args: number[]) => number;
type Imports = Record<string, (...args: never[]) => unknown>;

interface Exports {
    memory: WebAssembly.Memory;
    __indirect_function_table: WebAssembly.Table;
    __stack_pointer: { value: number };
    __stack_low: { value: number };
    __stack_high: { value: number };
    Py_EMSCRIPTEN_SIGNAL_HANDLING: { value: number };
    PyCode_Type: { value: number };
    __wasm_call_ctors: CFunction;
    emscripten_stack_init: CFunction;
    malloc: CFunction;
    free: CFunction;
    memcmp: CFunction;
    sbrk: CFunction;
    strlen: CFunction;
    Py_InitializeEx: CFunction;
    PyErr_Print: CFunction;
    PyGILState_Ensure: CFunction;
    PyGILState_GetThisThreadState: CFunction;
    PyHash_GetFuncDef: CFunction;
    PyObject_CallNoArgs: CFunction;
    PyRun_SimpleString: CFunction;
    PySys_GetObject: CFunction;
    PyUnicode_AsUTF8: CFunction;
    PyUnstable_InterpreterFrame_GetLine: CFunction;
}

/** The offsets of fields in PyThreadState, _PyInterpreterFrame, PyObject, PyCodeObject and struct stat. */
const offsets = { currentFrame: 52, previousFrame: 4, type: 4, filename: 80, mode: 4, size: 24 };
const statSize = 96;
const pageSize = 65536;
const firstFileFd = 10;
const [EBADF, ENOENT, ENOSYS, ESPIPE] = [8, 44, 52, 70];
const [regularFileMode, pipeMode, writeAccess] = [0o100444, 0o010600, 3];
const environment = ['PYTHONHASHSEED=0', 'PYTHONHOME=/', 'PYTHONUTF8=1', 'PYTHONDONTWRITEBYTECODE=1', 'NO_COLOR=1'];
const importsThatDoNothing = [
    '_Py_emscripten_runtime',
    '_try_fcntl64',
    '__syscall_fcntl64',
    '__syscall_getuid32_js',
    '__hiwire_deduplicate_new',
    '_emscripten_get_progname',
    'emscripten_get_now',
    'emscripten_date_now',
];
const encoder = new TextEncoder();
const decoder = new TextDecoder();

function raise(error: Error): never {
    throw error;
}

function missingImport(name: string): () => number {
    if (importsThatDoNothing.includes(name)) return () => 0;
    if (/socket|addrinfo|lookup_name/.test(name)) return () => raise(new Unsupported('uses the real network'));
    if (name.startsWith('__syscall')) return () => -ENOSYS;
    return () => raise(new Unsupported(`needs the system function ${name}`));
}

export class CPython {
    private readonly c: Exports;
    private readonly openFiles = new Map<number, { bytes: Uint8Array; position: number }>();
    private readonly hash: unknown;
    private words: Int32Array;
    private snapshotEnd = 0;
    private abandonedFrame = 0;

    constructor(
        { cpython, siphash }: PythonModules,
        private readonly host: PythonHost,
    ) {
        const provided = { ...this.processImports(), ...this.timeImports(), ...this.fileImports() };
        const imports: WebAssembly.Imports = {};
        for (const { module, name, kind } of WebAssembly.Module.imports(cpython))
            (imports[module] ??= {})[name] =
                kind === 'global'
                    ? new WebAssembly.Global({ value: 'i32', mutable: true })
                    : (provided[name] ?? missingImport(name));
        const c = (this.c = new WebAssembly.Instance(cpython, imports).exports as unknown as Exports);
        this.words = new Int32Array(c.memory.buffer);
        this.hash = new WebAssembly.Instance(siphash, { env: { memory: c.memory } }).exports.hash;
    }

    /** Starts Python, runs `source`, and returns a snapshot of the memory on both sides of the stack. */
    boot(source: string): Uint8Array {
        const { c } = this;
        c.__wasm_call_ctors();
        this.replaceStringHash();
        c.Py_InitializeEx(0);
        if (c.PyRun_SimpleString(this.allocateString(source))) throw new Exit(1);
        this.store(c.Py_EMSCRIPTEN_SIGNAL_HANDLING.value, 1);
        this.eraseFreeBlocks();
        const [low, high, end] = [c.__stack_low.value, c.__stack_high.value, c.sbrk(0)];
        return this.bytes(0, end)
            .slice()
            .copyWithin(low, high)
            .subarray(0, end - (high - low));
    }

    /** Replaces all of Python's state with a snapshot, which is much faster than starting Python. */
    restore(snapshot: Uint8Array): void {
        const { c } = this;
        const [low, high] = [c.__stack_low.value, c.__stack_high.value];
        this.snapshotEnd = snapshot.length + high - low;
        this.growMemory(this.snapshotEnd);
        this.bytes(0).set(snapshot.subarray(0, low));
        this.bytes(high).set(snapshot.subarray(low));
        this.erase(low, high);
        this.erase(this.snapshotEnd, this.words.byteLength);
        c.__stack_pointer.value = high;
        c.emscripten_stack_init();
        this.replaceStringHash();
        this.openFiles.clear();
    }

    /** Returns a function that calls sys.NAME(). If the host has thrown an exception through Python, the function runs
     * on top of the frames that were abandoned. */
    entryPoint(name: string): () => void {
        const { c } = this;
        c.PyGILState_Ensure(); // An abandoned write() has released the global interpreter lock.
        this.abandonedFrame = this.currentFrame();
        const callable = c.PySys_GetObject(this.allocateString(name));
        return () => {
            if (c.PyObject_CallNoArgs(callable)) return;
            c.PyErr_Print(); // This calls sys.excepthook, or handles SystemExit.
            throw new Exit(1);
        };
    }

    /** Returns the lines of a file that are on Python's stack, innermost first. It allocates nothing in Python, so it
     * works when memory is exhausted, and cannot change an object's address and thus the order of a set. */
    linesOnStack(file: string): number[] {
        const { c } = this;
        const lines: number[] = [];
        let frame = this.currentFrame();
        for (; frame && frame !== this.abandonedFrame; frame = this.load(frame + offsets.previousFrame)) {
            const code = this.load(frame) & ~3; // The low bits are a tag.
            if (this.load(code + offsets.type) !== c.PyCode_Type.value) continue;
            if (this.loadString(c.PyUnicode_AsUTF8(this.load(code + offsets.filename))) === file)
                lines.push(c.PyUnstable_InterpreterFrame_GetLine(frame));
        }
        return lines.filter((line) => line > 0);
    }

    private replaceStringHash(): void {
        this.c.__indirect_function_table.set(this.load(this.c.PyHash_GetFuncDef()), this.hash);
    }

    private currentFrame(): number {
        return this.load(this.c.PyGILState_GetThisThreadState() + offsets.currentFrame);
    }

    private processImports(): Imports {
        const exit = (code: number): never => raise(new Exit(code));
        const functions: CFunction[] = []; // Reading the table is too slow to do for every call.
        return {
            exit,
            proc_exit: exit,
            _maybe_poll_async: () => null,
            _Py_CheckEmscriptenSignals_Helper: () => (this.host.poll(), 0),
            // Unlike WebAssembly, JavaScript may call a function with more arguments than it takes.
            _PyEM_TrampolineCall_JS: (index: number, a: number, b: number, c: number) =>
                (functions[index] ??= this.c.__indirect_function_table.get(index) as CFunction)(a, b, c),
            emscripten_resize_heap: (size: number) => {
                this.host.onGrow((size >>> 0) - this.snapshotEnd);
                this.growMemory(size);
                return 1;
            },
            environ_sizes_get: (count: number, size: number) => {
                this.store(count, environment.length);
                return this.store(size, environment.join().length + 1);
            },
            environ_get: (list: number, at: number) => {
                for (const [i, entry] of environment.entries()) {
                    this.store(list + 4 * i, at);
                    at += this.storeString(at, entry);
                }
                return 0;
            },
            // The launcher supplies seeded random numbers.
            random_get: (at: number, size: number) => (this.bytes(at, size).fill(0), 0),
        };
    }

    /** The time zone is UTC. The clocks stand still, because the launcher supplies the simulated time. */
    private timeImports(): Imports {
        const toCalendar = (seconds: bigint, tm: number): number => {
            const date = new Date(Number(seconds) * 1000);
            const year = date.getUTCFullYear();
            const dayOfYear = Math.floor((date.getTime() - new Date(0).setUTCFullYear(year)) / 86_400_000);
            const time = [date.getUTCSeconds(), date.getUTCMinutes(), date.getUTCHours()];
            const day = [date.getUTCDate(), date.getUTCMonth(), year - 1900, date.getUTCDay(), dayOfYear];
            return this.store(tm, ...time, ...day, 0, 0);
        };
        const fromCalendar = (tm: number): bigint => {
            const [second, minute, hour, day, month, year = 0] = this.words.subarray(tm / 4);
            const seconds = BigInt(Date.UTC(year + 1900, month, day, hour, minute, second) / 1000);
            toCalendar(seconds, tm);
            return seconds;
        };
        return {
            clock_time_get: (_clock: number, _precision: bigint, result: number) => this.store(result, 0, 0),
            clock_res_get: (_clock: number, result: number) => this.store(result, 1, 0),
            _tzset_js: (_offset: number, _daylight: number, ...names: number[]) =>
                names.forEach((at) => this.storeString(at, 'UTC')),
            _gmtime_js: toCalendar,
            _localtime_js: toCalendar,
            _timegm_js: fromCalendar,
            _mktime_js: fromCalendar,
        };
    }

    /** Emscripten's system calls return negative error codes, and WASI's functions return positive ones. */
    private fileImports(): Imports {
        const { host, openFiles } = this;
        const refuseWrite = (): never => raise(new Unsupported('writes to a file instead of node.disk'));
        const find = (path: number): Uint8Array | undefined =>
            host.files.get(this.loadString(path).replace(/^\/*/, '/'));
        const stat = (size: number | undefined, result: number, mode = regularFileMode): number => {
            if (size === undefined) return -ENOENT;
            this.bytes(result, statSize).fill(0);
            this.store(result + offsets.mode, mode);
            return this.store(result + offsets.size, size);
        };
        return {
            __syscall_getcwd: (result: number) => this.storeString(result, '/'),
            __syscall_stat64: (path: number, result: number) => stat(find(path)?.length, result),
            __syscall_fstat64: (fd: number, result: number) =>
                fd < firstFileFd ? stat(0, result, pipeMode) : stat(openFiles.get(fd)?.bytes.length, result),
            __syscall_openat: (_folder: number, path: number, flags: number) => {
                if (flags & writeAccess) refuseWrite();
                const bytes = find(path);
                if (!bytes) return -ENOENT;
                let fd = firstFileFd;
                while (openFiles.has(fd)) fd++;
                openFiles.set(fd, { bytes, position: 0 });
                return fd;
            },
            __syscall_mkdirat: refuseWrite,
            fd_close: (fd: number) => (openFiles.delete(fd), 0),
            fd_fdstat_get: (_fd: number, result: number) => this.store(result, 0, 0, 0, 0, 0, 0),
            fd_seek: (fd: number, offset: bigint, whence: number, result: number) => {
                const file = openFiles.get(fd);
                if (!file) return ESPIPE;
                file.position = ([0, file.position, file.bytes.length][whence] ?? 0) + Number(offset);
                return this.store(result, file.position, 0);
            },
            fd_read: (fd: number, vectors: number, count: number, result: number) => {
                const file = openFiles.get(fd);
                if (fd !== 0 && !file) return EBADF;
                return this.transfer(vectors, count, result, (into) => {
                    const bytes =
                        file?.bytes.subarray(file.position, file.position + into.length) ?? host.readStdin(into.length);
                    if (file) file.position += bytes.length;
                    into.set(bytes);
                    return bytes.length;
                });
            },
            fd_write: (fd: number, vectors: number, count: number, result: number) =>
                this.transfer(vectors, count, result, (bytes) => (host.write(fd, bytes), bytes.length)),
        };
    }

    /** Calls `move` for each buffer in an array of struct iovec, and stores the number of bytes that it moved. */
    private transfer(vectors: number, count: number, result: number, move: (buffer: Uint8Array) => number): number {
        let total = 0;
        for (let at = vectors; at < vectors + 8 * count; at += 8)
            total += move(this.bytes(this.load(at), this.load(at + 4)));
        return this.store(result, total);
    }

    private growMemory(size: number): void {
        if (size <= this.words.byteLength) return;
        this.c.memory.grow(Math.ceil((size - this.words.byteLength) / pageSize));
        this.words = new Int32Array(this.c.memory.buffer);
    }

    /** Unlike fill(), this does not write to unused pages, so they still take no physical memory. */
    private erase(from: number, to: number): void {
        for (let at = from; at < to; at += pageSize) {
            const size = Math.min(pageSize, to - at);
            const isBlank = this.load(at) === 0 && this.c.memcmp(at, at + 4, size - 4) === 0;
            if (!isBlank) this.bytes(at, size).fill(0);
        }
    }

    /** Clears the heap's free blocks, which makes the compressed snapshot a megabyte smaller. */
    private eraseFreeBlocks(): void {
        const { c } = this;
        const end = c.sbrk(0);
        const blocks: number[] = [];
        for (const size of [4096, 512, 64, 12])
            for (let at = 0; at < end; blocks.push(at)) this.bytes((at = c.malloc(size)), size).fill(0);
        for (const at of blocks) c.free(at);
    }

    private bytes(at: number, size?: number): Uint8Array {
        return new Uint8Array(this.words.buffer, at, size);
    }

    private load(at: number): number {
        return this.words[at >>> 2] ?? 0;
    }

    /** Returns 0, which is the result of a successful system call. */
    private store(at: number, ...words: number[]): number {
        this.words.set(words, at >>> 2);
        return 0;
    }

    private loadString(at: number): string {
        return decoder.decode(this.bytes(at, this.c.strlen(at)));
    }

    private storeString(at: number, text: string): number {
        return encoder.encodeInto(`${text}\0`, this.bytes(at)).written;
    }

    private allocateString(text: string): number {
        const at = this.c.malloc(encoder.encode(text).length + 1);
        this.storeString(at, text);
        return at;
    }
}
