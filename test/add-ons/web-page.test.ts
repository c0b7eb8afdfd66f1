import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { createSite, html } from '../../src/add-ons/shared/web-page/index.ts';
import type { HttpRequest } from '../../src/linux/lib/index.ts';
import type { World } from '../../src/platform/index.ts';

function startSite(password = 'secret') {
  const time = { nowMs: 0 };
  const site = createSite({ clock: { nowMs: () => time.nowMs }, random: { bytes: randomBytes } } as unknown as World, {
    original: 'Example',
    signingKey: () => password,
    checkPassword: (_, given) => given === password,
    loginHint: () => '',
    handle: (visit) => visit.render({ title: 'Inside', body: '' }),
  });
  const send = async (target: string, headers: Record<string, string> = {}, form?: string) => {
    const [path, query = ''] = target.split('?');
    const all: Record<string, string> = { ...headers, 'content-type': form ? 'application/x-www-form-urlencoded' : '' };
    const request = { method: form ? 'POST' : 'GET', target, path, query, body: Buffer.from(form ?? '') };
    const response = await site({ ...request, header: (name: string) => all[name] } as unknown as HttpRequest);
    return { status: response.status, body: String(response.body), headers: new Map(response.headers) };
  };
  const logIn = async (host = '127.0.0.1:3000') => {
    const { headers } = await send('/login', { host }, `password=${password}`);
    return { host, cookie: headers.get('Set-Cookie')?.split(';')[0] ?? '' };
  };
  return { time, send, logIn };
}

it('escapes values, but not nested templates', () => {
  expect(String(html`<p title="${`"'`}">${['<&>', html`<br>`, 0, false, undefined]}</p>`)).toBe(
    '<p title="&#34;&#39;">&#60;&#38;&#62;<br>0</p>',
  );
});

it('leads to the login and back, and never to another site', async () => {
  const { send } = startSite();
  expect((await send('/a/b?c')).headers.get('Location')).toBe('../login?next=a%2Fb%3Fc');
  expect((await send('/login', {}, 'password=wrong')).status).toBe(401);
  const { headers } = await send('/login', {}, 'password=secret&next=//example.test%0d%0aX');
  expect(headers.get('Location')).toBe('.///example.test%0D%0AX');
});

it('accepts a session in each replica, until it expires or the password changes', async () => {
  const { time, send, logIn } = startSite();
  const browser = await logIn();
  expect((await startSite().send('/', browser)).status).toBe(200);
  expect((await startSite('other').send('/', browser)).status).toBe(303);
  expect((await send('/', { ...browser, cookie: browser.cookie.replace('=', '=9') })).status).toBe(303);
  time.nowMs += 12 * 3_600_000;
  expect((await send('/', browser)).status).toBe(303);
});

it('keeps the cookie in a new folder for each login, so that no other app of the host gets it', async () => {
  const { send } = startSite();
  const actionAt = async (page: string): Promise<string> =>
    new URL(/action="(.*login)"/.exec((await send(page)).body)?.[1] ?? '', `http://127.0.0.1${page}`).pathname;
  const first = await actionAt('/login');
  const second = await actionAt(first);
  expect([first, second]).toEqual(Array(2).fill(expect.stringMatching(/^\/s-[0-9a-f]{32}\/login$/)));
  expect(second).not.toBe(first);

  const { headers } = await send(first, {}, 'password=secret&next=a/b');
  expect([headers.get('Location'), headers.get('Set-Cookie')]).toEqual(['./a/b', expect.not.stringContaining('Path')]);
  const inside = await send(first.replace('login', 'a/b'), { cookie: headers.get('Set-Cookie') ?? '' });
  expect(inside.body).toContain('href="../site.css"');
});

it('takes a form only with its token, and not after logging out', async () => {
  const { send, logIn } = startSite();
  const browser = await logIn();
  const form = `csrf=${/name="csrf" value="(\w+)"/.exec((await send('/', browser)).body)?.[1]}`;
  expect((await send('/', browser, 'csrf=0')).status).toBe(403);
  expect((await send('/login', { 'sec-fetch-site': 'same-site' }, 'password=secret')).status).toBe(403);
  expect((await send('/', browser, form)).status).toBe(200);
  await send('/logout', browser, form);
  expect((await send('/', browser, form)).status).toBe(303);
});

it.each([
  ['ko-KR,ko;q=0.9,en;q=0.8', '로그인'],
  ['de,en;q=0.2,ko;q=0.5', '로그인'],
  ['en-US,ko;q=0.9', 'Log in'],
  ['kok,ko;q=0', 'Log in'],
])('chooses the language for %s', async (accepted, title) => {
  const { body } = await startSite().send('/login', { 'accept-language': accepted });
  expect(/<h1>(.*)<\/h1>/.exec(body)?.[1]).toBe(title);
});
