import { vitePreprocess } from '@sveltejs/vite-plugin-svelte';

// The scoping classes appear thousands of times in an exported page, so they have a shorter prefix than Svelte's own.
const cssHash = ({ hash, filename }) => `s-${hash(filename)}`;

export default { preprocess: vitePreprocess({ style: false }), compilerOptions: { runes: true, cssHash } };
