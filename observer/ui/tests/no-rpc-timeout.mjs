// Vitest 3 fails a run if a worker does not read the reply to one of its calls within a minute. A test that computes
// without yielding can take that long on a busy machine. There is no option for this timeout, so each worker loads
// this file before Vitest and never starts the timer. Vitest 4 has no such timeout, but it requires Node.js 20.
globalThis.setTimeout = new Proxy(setTimeout, {
    apply(original, receiver, args) {
        const [callback] = args;
        if (String(callback).includes('[birpc] timeout')) return undefined;
        return Reflect.apply(original, receiver, args);
    },
});
