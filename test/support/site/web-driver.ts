/** A client of W3C WebDriver, for the browsers that Playwright can't drive. */
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, onTestFinished } from 'vitest';
import { freePort } from '../../../scripts/code-server.ts';
import { guardProcessGroup } from '../../../scripts/command.ts';
import { waitFactor } from '../../../scripts/wait-limits.ts';
import { waitMsMax } from '../window/walk.ts';

/** A program that speaks WebDriver, and what it needs to start its browser. */
export interface Driver {
  /** It gets the flag `--port` too. */
  readonly command: readonly [program: string, ...args: string[]];
  readonly capabilities: object;
}

/** An element in sight: its text, and its left, top, width and height in the window. */
export interface Shown {
  readonly text: string;
  readonly box: readonly [left: number, top: number, width: number, height: number];
}

/** WebDriver's characters for keys. */
export const keys = { control: '\uE009', enter: '\uE007', f1: '\uE031' } as const;

/** Runs in the page. It also looks into the panels, whose frames have the page's origin. */
const listShownScript = `
  const list = (page, left, top) => [...page.querySelectorAll(arguments[0] + ', iframe')].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    if (width === 0 || page.defaultView.getComputedStyle(element).visibility === 'hidden') return [];
    const own = { text: element.textContent.replace(/\\s/g, ' '), box: [left + x, top + y, width, height].map(Math.round) };
    const inner = element.contentDocument ? list(element.contentDocument, left + x, top + y) : [];
    return element.matches(arguments[0]) ? [own, ...inner] : inner;
  });
  return list(document, 0, 0);`;

/** Polls until an assertion on what `read` gives holds. */
export const eventually = <T>(read: () => Promise<T>): ReturnType<typeof expect.poll<T>> =>
  expect.poll(read, { timeout: waitMsMax * waitFactor(), interval: 200 });

/** Starts a driver and its browser, and ends both with the test. `home` replaces the user's folder. */
export async function openSession({ command, capabilities }: Driver, home: string): Promise<Session> {
  const port = await freePort();
  const [program, ...args] = command;
  const env = { ...process.env, HOME: home, TMPDIR: home, MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' };
  const child = spawn(program, [...args, `--port=${port}`], { detached: true, stdio: 'ignore', env });
  guardProcessGroup(child);
  onTestFinished(() => {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid);
  });

  const url = `http://127.0.0.1:${port}`;
  await eventually(() => request('GET', `${url}/status`)).toMatchObject({ ready: true });
  const started = await request<{ sessionId: string; capabilities: Record<string, string> }>('POST', `${url}/session`, {
    capabilities: { alwaysMatch: capabilities },
  });
  console.log(`    ${started.capabilities['browserName']} ${started.capabilities['browserVersion']}`);
  return new Session(`${url}/session/${started.sessionId}`);
}

async function request<T>(method: string, url: string, body?: object): Promise<T> {
  const signal = AbortSignal.timeout(waitMsMax * waitFactor());
  const headers = { 'content-type': 'application/json' };
  const answer = await fetch(url, { method, headers, signal, ...(body && { body: JSON.stringify(body) }) });
  const { value } = (await answer.json()) as { readonly value: T };
  if (!answer.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}

/** A browser. Clicks and keys go through its window, so they miss an element that is covered or cut off. */
export class Session {
  private readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  /** Sends one of WebDriver's commands, by its path below the session. */
  send<T>(method: 'GET' | 'POST' | 'DELETE', command: string, body?: object): Promise<T> {
    return request(method, this.url + command, body);
  }

  /** Runs the body of a function in the page. */
  run<T>(script: string, ...args: readonly unknown[]): Promise<T> {
    return this.send('POST', '/execute/sync', { script, args });
  }

  listShown(selector: string): Promise<readonly Shown[]> {
    return this.run(listShownScript, selector);
  }

  /** Waits for an element with a text, and returns the first one. */
  async find(selector: string, text: string | RegExp = ''): Promise<Shown> {
    const hasText = (one: Shown): boolean => (typeof text === 'string' ? one.text.includes(text) : text.test(one.text));
    let found: Shown | undefined;
    await eventually(async () => {
      const all = await this.listShown(selector);
      found = all.find(hasText);
      return found === undefined ? { selector, text, shown: all.map((one) => one.text) } : 'found';
    }).toBe('found');
    return found as Shown;
  }

  async click(selector: string, text?: string): Promise<void> {
    const [left, top, width, height] = (await this.find(selector, text)).box;
    await this.act('pointer', [
      { type: 'pointerMove', x: Math.round(left + width / 2), y: Math.round(top + height / 2) },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ]);
  }

  /** Presses the keys together. */
  press(...values: readonly string[]): Promise<void> {
    const downs = values.map((value) => ({ type: 'keyDown', value }));
    return this.act('key', [...downs, ...values.toReversed().map((value) => ({ type: 'keyUp', value }))]);
  }

  type(text: string): Promise<void> {
    const actions = [...text].flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
    return this.act('key', actions);
  }

  async saveScreenshot(file: string): Promise<void> {
    writeFileSync(file, await this.send<string>('GET', '/screenshot'), 'base64');
  }

  private act(type: 'key' | 'pointer', actions: readonly object[]): Promise<void> {
    return this.send('POST', '/actions', { actions: [{ type, id: type, actions }] });
  }
}
