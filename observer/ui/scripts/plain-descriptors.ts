// The code that protoc generates holds each schema in Base64, which hides its repeated words from gzip. This Vite plugin
// writes the bytes as a plain string instead, which compresses much better.
import type { Plugin } from 'vite';

const encodedSchema = /fileDesc\("([A-Za-z0-9+/=]+)"/;

function withPlainSchema(code: string): string {
    return code.replace(
        encodedSchema,
        (_, base64: string) => `fileDesc(/*@__PURE__*/ btoa(${JSON.stringify(atob(base64))})`,
    );
}

export const plainDescriptors: Plugin = {
    name: 'plain-descriptors',
    // An HTML export has its script inline, where control characters do not belong.
    apply: (_, { command, mode }) => command === 'build' && mode === 'tab',
    transform: (code, id) => (/_pb\.[jt]s$/.test(id) ? withPlainSchema(code) : undefined),
};
