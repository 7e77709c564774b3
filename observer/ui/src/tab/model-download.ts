// Downloads the pretrained model from the static site, and keeps it in the browser's cache storage.
import type { SiteAssets } from './assets';

export type ModelFiles = Record<string, Blob>;

/** Cache storage is unavailable on plain HTTP and in some private windows. The model then lasts for one visit. */
const openCache = async (): Promise<Cache | undefined> =>
    'caches' in globalThis ? caches.open('orrery-model').catch(() => undefined) : undefined;

/** Returns no files unless all of them were downloaded earlier. */
export async function cachedModel({ model = {}, base }: SiteAssets): Promise<ModelFiles> {
    const files: ModelFiles = {};
    for (const [name, { url, size }] of Object.entries(model)) {
        const response = await (await openCache())?.match(new URL(url, base));
        const blob = await response?.blob().catch(() => undefined);
        if (blob?.size !== size) return {};
        files[name] = blob;
    }
    return files;
}

async function download(url: URL, size: number, onBytes: (count: number) => void): Promise<Blob> {
    const counter = new TransformStream<Uint8Array, Uint8Array>({
        transform(chunk, next) {
            onBytes(chunk.length);
            next.enqueue(chunk);
        },
    });
    const blob = await fetch(url, { cache: 'no-store' })
        .then((response) => (response.ok ? new Response(response.body?.pipeThrough(counter)).blob() : undefined))
        .catch(() => undefined);
    if (blob?.size !== size) throw new Error('The download did not finish. Check your connection and try again.');
    return blob;
}

export async function downloadModel(
    { model = {}, base }: SiteAssets,
    report: (share: number) => void,
): Promise<ModelFiles> {
    const total = Object.values(model).reduce((sum, { size }) => sum + size, 0);
    const [files, cache]: [ModelFiles, Cache | undefined] = [{}, await openCache()];
    let received = 0;
    for (const [name, { url, size }] of Object.entries(model)) {
        const address = new URL(url, base);
        const blob = await download(address, size, (count) => report((received += count) / total));
        await cache?.put(address, new Response(blob)).catch(() => undefined); // Full storage only means no caching.
        files[name] = blob;
    }
    return files;
}
