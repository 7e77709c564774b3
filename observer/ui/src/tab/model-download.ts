// Downloads the pretrained model from the static site, and keeps it in the browser's cache storage.
import type { SiteAssets } from './assets';

export type ModelFiles = Record<string, Blob>;

/** Cache storage is unavailable on plain HTTP and in some private windows. The model then lasts for one visit. */
const openCache = async (): Promise<Cache | undefined> =>
    'caches' in globalThis ? caches.open('orrery-model').catch(() => undefined) : undefined;

async function cachedFile(url: URL): Promise<Blob | undefined> {
    const response = await (await openCache())?.match(url);
    return response?.blob().catch(() => undefined);
}

/** A file's URL contains the start of its SHA-256 checksum. A page on plain HTTP cannot compute one, so there only
 * the engine notices damage. */
async function isIntact(blob: Blob, url: URL): Promise<boolean> {
    if (!crypto.subtle) return true;
    const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await blob.arrayBuffer()));
    const hex = Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('');
    return hex.startsWith(url.searchParams.get('v') ?? '');
}

/** Returns no files unless all of them were downloaded earlier. */
export async function cachedModel({ model = {}, base }: SiteAssets): Promise<ModelFiles> {
    const files: ModelFiles = {};
    for (const [name, { url, size }] of Object.entries(model)) {
        const blob = await cachedFile(new URL(url, base));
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
    if (!(await isIntact(blob, url)))
        throw new Error('This site sent a damaged copy of the model. Try again, or tell the site’s owner.');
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
        const cached = await cachedFile(address);
        if (cached?.size === size && (await isIntact(cached, address))) {
            files[name] = cached;
            report((received += size) / total);
            continue;
        }
        const blob = await download(address, size, (count) => report((received += count) / total));
        await cache?.put(address, new Response(blob)).catch(() => undefined); // Full storage only means no caching.
        files[name] = blob;
    }
    return files;
}
