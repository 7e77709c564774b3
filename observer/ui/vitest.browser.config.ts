import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

// ORRERY_SUITE selects the default or the extended tests. Both run if it is not set.
const suite = process.env.ORRERY_SUITE;
const defaultSuite = ['browser/page/smoke.test.ts', 'browser/labs/walk.test.ts'];
const onlyExhaustive = ['all-challenges', 'labs-small', 'touch-and-keys', 'what-if-questions'].map(name => `browser/labs/${name}.test.ts`);

/* The longest files start first, so that all workers finish at about the same time. */
class LongestFirst extends BaseSequencer {
    override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
        const rank = (file: TestSpecification): number => (/\/(labs-\w+|site|by-hand)\.test\.ts$/.test(file.moduleId) ? 0 : 1);
        return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
    }
}

// tests/browser, copied beside the page's own folder as browser/ (see scripts/launcher/test.sh).
export default defineConfig({
    test: {
        include: suite === 'default' ? defaultSuite : ['browser/**/*.test.ts'],
        exclude: suite === 'extended' ? [...defaultSuite, ...onlyExhaustive] : [],
        setupFiles: ['scripts/node18.ts', 'browser/support/setup.ts'],
        environment: 'node',
        testTimeout: 400_000, hookTimeout: 180_000, maxConcurrency: 1,
        // Tests also wait for real time, so three workers keep two cores busy. With a lower minimum, the pool can end
        // an idle worker twice, which fails the run.
        maxWorkers: 3, minWorkers: 3,
        isolate: false, // A worker loads Playwright only once.
        poolOptions: { forks: { execArgv: ['--import=./tests/no-rpc-timeout.mjs'] } },
        sequence: { sequencer: LongestFirst },
        // TensorFlow.js ships its gradients as hundreds of modules that Node cannot import, so they are bundled.
        deps: { optimizer: { ssr: { enabled: true, include: [
            '@tensorflow/tfjs-core', '@tensorflow/tfjs-backend-cpu', '@tensorflow/tfjs-core/dist/register_all_gradients',
        ] } } },
        expect: { poll: { timeout: 60_000 } }, // The default of one second is too short for a busy machine.
        chaiConfig: { truncateThreshold: 0 }, // the line that says a failure is all that some logs keep
    },
});
