// The site in Debian's Firefox, driven by WebDriver BiDi.
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import playwright, { type Browser, type Page } from 'playwright-core';
import { serve, type Served } from '../support/plain';
import { kept } from '../support/storage';
import { ownObserver } from '../support/observer';
import { desk, seeded } from '../support/page';

const own = await ownObserver();

const [site, executablePath] = [process.env.ORRERY_SITE ?? '', process.env.ORRERY_FIREFOX ?? ''];

/** These preferences disable DNS lookups and Firefox's background requests. */
const firefoxUserPrefs = {
    'network.dns.disabled': true,
    'network.trr.mode': 5,
    'network.captive-portal-service.enabled': false,
    'network.connectivity-service.enabled': false,
    'services.settings.server': 'data:,#remote-settings-dummy/v1',
    'dom.push.connection.enabled': false,
    'browser.region.network.url': '',
    'datareporting.policy.dataSubmissionEnabled': false,
    'datareporting.healthreport.uploadEnabled': false,
    'app.normandy.enabled': false,
    'extensions.update.enabled': false,
    'media.gmp-manager.updateEnabled': false,
    'browser.newtabpage.enabled': false,
};

let browser: Browser;

/** Each server has its own port, so the tests share no storage. */
async function openFirefox(): Promise<{ page: Page; served: Served; complaints: string[] }> {
    const [page, served] = await Promise.all([browser.newPage({ viewport: desk }), serve(site)]);
    onTestFinished(() => page.close().finally(served.end));
    const complaints: string[] = [];
    page.on('pageerror', (error) => complaints.push(String(error)));
    page.setDefaultTimeout(60_000);
    return { page, served, complaints };
}

describe.runIf(site !== '' && executablePath !== '')('a site in Firefox', () => {
    beforeAll(async () => {
        browser = await playwright._bidiFirefox.launch({ executablePath, firefoxUserPrefs });
        return () => browser.close();
    });

    it('resumes at a question after a reload, and produces the same run as the installed program', async () => {
        const { page, served, complaints } = await openFirefox();
        await page.addInitScript(() => void Object.assign(window, { readerFrameMs: 700 }));
        await page.goto(`${served.address}${seeded('#/lab/heartbeat')}`);
        const question = page.locator('.say[data-phase=asking]');
        const scene = await question.getAttribute('data-scene');

        await kept(page);
        await page.reload();
        await page.getByText('Your run continues where you left it').waitFor();
        expect(await question.getAttribute('data-scene')).toBe(scene);
        await page.locator('.answer, .ask .pri').first().click();
        await page.locator('.told li').first().waitFor();

        await page.getByRole('button', { name: 'Menu', exact: true }).click();
        await page.getByRole('button', { name: 'Share' }).click();
        const link = await page
            .getByRole('dialog')
            .getByText(/#\/link\//)
            .innerText();
        expect(own.orrery('open', link, '--headless', '--no-record')).toContain(
            'reproduces the run in the link exactly',
        );
        expect(complaints).toEqual([]);
    });

    it('runs a Python program', async () => {
        const { page, served, complaints } = await openFirefox();
        const source = `import orrery, uuid
node = orrery.Node()
node.on("generate")(lambda request: node.reply(request, {"id": str(uuid.uuid4())}))
node.run()`;
        await page.goto(`${served.address}#/assignment/id-generator`);
        await page.evaluate((code) => localStorage.setItem('orrery-code-id-generator.py', code), source);
        await page.getByLabel('Language').selectOption('Python');
        await page.getByRole('button', { name: 'Run', exact: true }).click();
        await page.getByRole('heading', { name: 'The partitions scenario passed with seed 1.' }).waitFor();
        expect(complaints).toEqual([]);
    });
});
