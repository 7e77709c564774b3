import { createHash } from 'node:crypto';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { SiteAssets } from '../src/tab/assets';
import { downloadModel } from '../src/tab/model-download';

it('refuses a damaged file, and downloads only what the cache lacks', async () => {
    const entry = (text: string) => ({ size: 3, url: `${text}?v=${createHash('sha256').update(text).digest('hex')}` });
    const assets = { base: 'http://localhost/', model: { a: entry('one'), b: entry('two') } } as unknown as SiteAssets;
    const stored = new Map([['/one', new Response('bad')]]);
    const cache = {
        match: async (url: URL) => stored.get(url.pathname)?.clone(),
        put: async (url: URL, response: Response) => stored.set(url.pathname, response),
    };
    const replies = ['one', 'bad', 'two'];
    vi.stubGlobal('caches', { open: async () => cache });
    vi.stubGlobal('fetch', async () => new Response(replies.shift()));
    onTestFinished(() => void vi.unstubAllGlobals());

    await expect(downloadModel(assets, vi.fn())).rejects.toThrow('damaged');
    const files = await downloadModel(assets, vi.fn());
    expect(await Promise.all(Object.values(files).map((blob) => blob.text()))).toEqual(['one', 'two']);
});
