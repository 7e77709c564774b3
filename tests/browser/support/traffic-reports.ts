// Chromium sends Playwright a copy of every WebSocket message, which takes about a seventh of a test's processor time.
// Playwright has no option against that, so this file reaches into its session with the tab.
import type { EventEmitter } from 'node:events';
import type { Page } from 'playwright-core';

interface Session {
    send: (method: 'Network.enable' | 'Network.disable') => Promise<unknown>;
}
interface Internals {
    _connection: { toImpl: (page: Page) => { delegate: { _mainFrameSession: { _client: Session } } } };
}

const sessionOf = (page: Page): Session =>
    (page as unknown as Internals)._connection.toImpl(page).delegate._mainFrameSession._client;

/** Turns the reports back on whenever a test adds a route or listens to the traffic, so that no test can miss any. */
export function reportTrafficOnDemand(page: Page): void {
    const report = (): Promise<unknown> => sessionOf(page).send('Network.enable');
    for (const owner of [page, page.context()]) {
        const route = owner.route.bind(owner);
        owner.route = (...args) => report().then(() => route(...args));
        (owner as unknown as EventEmitter).on('newListener', (event: string) => {
            if (/^(request|response|websocket)/.test(event)) void report();
        });
    }
}

/** Also removes the routes of an earlier test, which need the reports and turn off the browser's cache. */
export async function stopReportingTraffic(page: Page): Promise<void> {
    await Promise.all([page.unrouteAll(), page.context().unrouteAll()]);
    await sessionOf(page).send('Network.disable');
}
