import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

// ORRERY_SUITE selects the default or the extended tests. Both run if it is not set.
const suite = process.env.ORRERY_SUITE;
const defaultSuite = ['browser/smoke.test.ts'];

/* The walks last longer than any other file: who begins with them ends with the others. */
class WalksFirst extends BaseSequencer {
    override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
        const later = (file: TestSpecification): number => (file.moduleId.endsWith('walk.test.ts') ? 0 : 1);
        return (await super.sort(files)).sort((a, b) => later(a) - later(b));
    }
}

// tests/browser, copied beside the page's own folder as browser/ (see scripts/launcher/test.sh).
export default defineConfig({
    test: {
        include: suite === 'default' ? defaultSuite : ['browser/**/*.test.ts'],
        exclude: suite === 'extended' ? defaultSuite : [],
        globalSetup: ['browser/setup.ts'], environment: 'node',
        testTimeout: 180_000, hookTimeout: 120_000, maxConcurrency: 1,
        maxWorkers: 2, minWorkers: 1, // a browser fills a processor: more than two at a time are only late
        sequence: { sequencer: WalksFirst },
        server: { deps: { inline: [/@tensorflow/] } }, // its gradients come as modules that node does not read
        chaiConfig: { truncateThreshold: 0 }, // the line that says a failure is all that some logs keep
    },
});
