// The page has one style sheet, which every visitor downloads. This Vite plugin keeps the styles of the components in
// stages/*/chapters and design out of it, and puts them in the script that loads on demand. They become constructed
// style sheets, because the content security policy forbids inline styles.
import type { Plugin } from 'vite';

const chapterComponent = /\/(stages\/[^/]+\/chapters|src\/design)\/.+\.svelte$/;
const styleImport = /import "([^"]+)\?svelte&type=style&lang\.css";/;
const adoptStyles = `
import chapterStyles from "$1?svelte&type=style&inline&lang.css";
const chapterSheet = new CSSStyleSheet();
chapterSheet.replaceSync(chapterStyles);
document.adoptedStyleSheets.push(chapterSheet);`;

export const chapterStyles: Plugin = {
    name: 'chapter-styles',
    apply: 'build',
    transform: (code, id) => (chapterComponent.test(id) ? code.replace(styleImport, adoptStyles) : undefined),
};
