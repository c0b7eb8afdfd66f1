// @module-tag browser-only
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';
import { serveSite } from '../../scripts/site/serve.ts';
import { findOnPath } from '../../src/platform/real/systems/index.ts';
import { findFirefox, quietPreferences } from '../support/site/firefox.ts';
import { startOddHost } from '../support/site/odd-host.ts';
import { startSite } from '../support/site/site-tab.ts';
import { type Driver, eventually, keys, openSession, type Session } from '../support/site/web-driver.ts';
import { it } from '../support/window/fixture.ts';
import { screens, type Walk } from '../support/window/walk.ts';

const terminal = '.terminal-wrapper.active .xterm-rows';

// Firefox 140 has no CSS anchors, and refuses Playwright's clicks under the site's policy.
it('a learner takes the first minute in Firefox, also in an old one', async ({ scratch, steps, skip }) => {
  await takeFirstMinute('gecko', findGeckoDriver(skip), scratch, steps.step);
});

it('behind Basic authentication, Firefox asks for the password at each visit', async ({ scratch, steps, skip }) => {
  // Firefox takes an empty password for a refusal, and after two of those it stops asking.
  const driver = findGeckoDriver(skip, { 'prompts.authentication_dialog_abuse_limit': -1 });
  const host = await startOddHost(await startSite(scratch));
  const capabilities = { ...driver.capabilities, pageLoadStrategy: 'none', unhandledPromptBehavior: 'ignore' };
  const tab = await openSession({ ...driver, capabilities }, scratch);
  const visitAndSignIn = async (address: string): Promise<void> => {
    await tab.send('POST', '/url', { url: 'about:blank' });
    await eventually(() => tab.send('GET', '/url')).toBe('about:blank');
    host.password = 'expired';
    await tab.send('POST', '/url', { url: host.url + address });
    await eventually(() => tab.send('GET', '/alert/text')).toContain('sign in');
    await tab.send('POST', '/alert/accept', {});
  };

  await steps.step('the first visit asks, and stores the site', async () => {
    await visitAndSignIn('?lang=en');
    await tab.find('html[data-notice=none]');
    await tab.find('[id$="drydock.offline"]');
    await tab.find('[id$="drydock.offline"] .codicon-check');
  });
  await steps.step('the second visit asks again, and follows its link', async () => {
    await visitAndSignIn('?lesson=why-containers&lang=ko');
    await tab.find('html[lang=ko][data-notice=none]');
    await tab.find('.tab .label-name', '컨테이너');
    assert.equal(await tab.send('GET', '/url'), host.url);
  });
  await steps.step('so does a visit to the handbook', async () => {
    await visitAndSignIn('handbook-en.html#pods/');
    await eventually(() => tab.run('return location.hash')).toBe('#pods/');
    await tab.find('body', 'kubectl');
  });
  await steps.step('without the host, that address and the site open without a password', async () => {
    const handbook = await tab.send('GET', '/url');
    await tab.send('POST', '/url', { url: 'about:blank' });
    await eventually(() => tab.send('GET', '/url')).toBe('about:blank');
    host.connection = 'refusing';
    await tab.send('POST', '/url', { url: handbook });
    await tab.find('body', 'kubectl');
    await tab.send('POST', '/url', { url: host.url });
    await tab.find('html[data-notice=none]');
  });
  await tab.send('DELETE', '');
});

it('a learner takes the first minute in WebKitGTK', async ({ scratch, steps, skip }) => {
  const program = findOnPath('WebKitWebDriver') ?? skip('there is no WebKitWebDriver: install webkit2gtk-driver');
  const display = findOnPath('xvfb-run') ?? skip('there is no xvfb-run: install xvfb');
  const driver: Driver = { command: [display, '-a', '-s', '-screen 0 1600x1000x24', program], capabilities: {} };
  await takeFirstMinute('webkit', driver, scratch, steps.step);
});

function findGeckoDriver(skip: (reason: string) => never, preferences = {}): Driver {
  const binary = findFirefox() ?? skip('there is no Firefox: name one in FIREFOX');
  return {
    command: [findOnPath('geckodriver') ?? skip('there is no geckodriver on the PATH'), '--websocket-port=0'],
    capabilities: {
      'moz:firefoxOptions': { binary, args: ['-headless'], prefs: { ...quietPreferences, ...preferences } },
    },
  };
}

async function takeFirstMinute(name: string, driver: Driver, scratch: string, step: Walk['step']): Promise<void> {
  const site = await serveSite((await startSite(scratch)).folder, { basePath: '/class/lab/' });
  onTestFinished(site.stop);
  const tab = await openSession(driver, scratch);
  mkdirSync(screens, { recursive: true });
  const pictured = (title: string, picture: string, run: () => Promise<unknown>): Promise<void> =>
    step(title, async () => {
      await run().finally(() => tab.saveScreenshot(path.join(screens, `${name}-${picture}.png`)));
    });

  await pictured('the welcome page’s button starts an app', 'first-app', async () => {
    await resize(tab, 1366, 850);
    await tab.send('POST', '/url', { url: `${site.url}?lang=ko` });
    await tab.find('html[data-notice=none]');
    await tab.click('button.start', '첫 번째 앱 실행하기');
    await tab.find('.summary', '파드 2개 중 2개 준비됨');
  });
  await pictured('the app’s page opens in another tab', 'page', () => openApp(tab, site.url));
  await pictured('kubectl answers in a terminal, for which the panels make room', 'terminal', async () => {
    await tab.click('.tab.active .label-name');
    await expectPanelsToFollow(tab, () => tab.press(keys.control, '`'));
    await tab.find(terminal, 'work $');
    await tab.type(`kubectl get pods${keys.enter}`);
    await tab.find(terminal, /(hello-\S+\s+1\/1\s+Running.*){2}/);
  });
  await pictured('with the host gone, the app’s page still opens', 'offline-page', async () => {
    await tab.find('[id$="drydock.offline"] .codicon-check');
    site.stop();
    await openApp(tab, site.url);
  });
  await pictured('the panels follow the window’s size, a move and a split', 'layout', () => changeLayout(tab));
  await pictured('a reload without the host keeps the pods', 'reloaded', async () => {
    await tab.send('POST', '/url', { url: site.url }); // in Firefox, the command `refresh` bypasses the service worker
    await tab.find('html[data-notice=none]');
    await tab.find('.summary', '파드 2개 중 2개 준비됨');
  });
  await tab.send('DELETE', '');
}

const resize = (tab: Session, width: number, height: number): Promise<void> =>
  tab.send('POST', '/window/rect', { width, height });

async function openApp(tab: Session, site: string): Promise<void> {
  const lab = await tab.send<string>('GET', '/window');
  const findOther = async (): Promise<string | undefined> =>
    (await tab.send<string[]>('GET', '/window/handles')).find((handle) => handle !== lab);
  // The site asks for another click after a slow start. VS Code does in WebKit, which blocks a tab sooner.
  const button = '#notices .new-tab button, .monaco-dialog-box .monaco-button:not(.secondary)';
  await tab.click('button', '내 앱 열기');
  await eventually(async () => (await findOther()) ?? (await tab.listShown(button))[0]).toBeDefined();
  if ((await findOther()) === undefined) await tab.click(button);
  await eventually(findOther).toBeDefined();

  await tab.send('POST', '/window', { handle: await findOther() });
  try {
    await tab.find('body', /hello-\w+-\w+/);
    const url = await tab.send<string>('GET', '/url');
    assert.ok(url.startsWith(`${site}page/`), url);
  } finally {
    await tab.send('DELETE', '/window');
    await tab.send('POST', '/window', { handle: lab });
  }
}

async function changeLayout(tab: Session): Promise<void> {
  await expectPanelsToFollow(tab, () => resize(tab, 1200, 780));
  await tab.click('.tab.active .label-name');
  // The first moves the panels, and leaves their sizes as they are. A panel that is moved would take the next keys.
  for (const title of ['Toggle Primary Side Bar Position', 'New Editor Group Above', 'Move Editor Group Right'])
    await expectPanelsToFollow(tab, async () => {
      await tab.press(keys.f1);
      await tab.find('.quick-input-widget input:focus');
      await tab.type(title);
      await tab.click('.quick-input-list .monaco-list-row.focused', title);
    });
}

/** Waits until the change has moved an editor, and both panels lie on their editors. */
async function expectPanelsToFollow(tab: Session, change: () => Promise<void>): Promise<void> {
  const boxesOf = async (selector: string): Promise<string[]> =>
    (await tab.listShown(selector)).map(({ box }) => box.join(' ')).sort();
  const editors = '.editor-instance:has(> [id^=webview-editor-element])';
  const before = await boxesOf(editors);
  await change();
  await eventually(() => boxesOf(editors)).not.toEqual(before);
  await eventually(async () => ({
    panels: await boxesOf('iframe.webview'),
    editors: await boxesOf(editors),
  })).toSatisfy(({ panels, editors }) => panels.length === 2 && String(panels) === String(editors));
}
