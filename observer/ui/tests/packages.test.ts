// A user's first build omits the devDependencies, whereas every test run has them installed.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const sourcesIn = (folder: string): string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((name) => /\.(ts|m?js|svelte)$/.test(name))
        .map((name) => `${folder}/${name}`);

function packagesImportedBy(path: string): string[] {
    const imports = /(?:^ *import (?!type )[^;]*?|\bimport\()'((?:@[\w-]+\/)?[\w-]+)['/]/gm;
    return [...readFileSync(path, 'utf8').matchAll(imports)].map((found) => found[1]!);
}

it('builds the page without devDependencies', () => {
    const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8')) as { dependencies: object };
    const paths = ['vite.config.ts', 'svelte.config.js', ...sourcesIn('scripts'), ...sourcesIn('src')];
    // Only the site has the editor and its interpreters, and its build installs their packages.
    const ofSite = /^src\/workbench\/(editor|quickjs)\.ts$|^scripts\/python\//;
    const imported = new Set(paths.filter((path) => !ofSite.test(path)).flatMap(packagesImportedBy));
    expect([...imported]).toContain('vite');
    expect([...imported].filter((name) => !(name in dependencies))).toEqual([]);
});
