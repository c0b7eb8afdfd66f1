import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import {
  findBareAddresses,
  findLabUrl,
  mapRedirect,
  toLabUrl,
  toPageUrl,
} from '../../../src/editor/web/lab-pages/addresses.ts';
import { answerRequest } from '../../../src/editor/web/lab-pages/answer-request.ts';
import { CookieJar } from '../../../src/editor/web/lab-pages/cookie-jar.ts';
import type { PageRequest } from '../../../src/editor/web/lab-pages/exchange.ts';

const site = 'https://school.example/class/lab/';
const shop = `${site}page/shop.localhost:8080/`;

describe('the address of a page', () => {
  it.each([
    ['http://127.0.0.1:30080/', '127.0.0.1:30080/'],
    ['http://localhost/a//b?c=%2F#d', 'localhost/a//b?c=%2F#d'],
    ['https://shop.localhost:8443/cart', 'https:shop.localhost:8443/cart'],
    ['http://[::1]:81/', '[::1]:81/'],
  ])('of %s is below the site, and leads back', (local, below) => {
    expect(toPageUrl(new URL(local), site)).toBe(`${site}page/${below}`);
    expect(toLabUrl(`${site}page/${below}`, site)?.href).toBe(local);
  });

  it.each(['', 'page/', 'page/example.com/', 'page/localhost.example/', 'page/localhost:99999/', 'vscode-1/out/a.js'])(
    'is not %j',
    (path) => expect(toLabUrl(site + path, site)).toBeUndefined(),
  );

  it.each([
    ['style.css', 'http://shop.localhost:8080/style.css'],
    ['/api/entries?n=1', 'http://shop.localhost:8080/api/entries?n=1'],
    ['/.//other', 'http://shop.localhost:8080//other'],
    ['http://localhost:9000/a', 'http://localhost:9000/a'],
    ['http://backend/', undefined],
    ['blob:https://school.example/1', undefined],
    ['mailto:a@localhost', undefined],
  ])('that a page writes as %s is %s', (written, meant) =>
    expect(findLabUrl(new URL(written, shop), shop, site)?.href).toBe(meant),
  );

  it('is not that of a site on localhost itself', () => {
    const local = 'http://127.0.0.1:5000/';
    expect(findLabUrl(new URL(`${local}index.html`), local, local)).toBeUndefined();
    expect(findLabUrl(new URL(`${local}a`), `${local}page/localhost:80/`, local)?.href).toBe('http://localhost/a');
  });

  it.each([
    ['/login', `${shop}login`],
    ['../../../up', `${shop}up`],
    ['https://shop.localhost:8443/', `${site}page/https:shop.localhost:8443/`],
    ['https://kubernetes.io/', 'https://kubernetes.io/'],
  ])('follows a redirect to %s', (location, mapped) =>
    expect(mapRedirect(location, new URL('http://shop.localhost:8080/a/b'), site)).toBe(mapped),
  );

  it.each([
    ['Forwarding from 127.0.0.1:8888 -> 8080', ['127.0.0.1:8888']],
    ['0.0.0.0:81->80/tcp, see shop.localhost:80/a?b=c.', ['0.0.0.0:81', 'shop.localhost:80/a?b=c']],
    ['http://shop.localhost:80 notlocalhost:80 localhost localhost:123456 localhost:99999', []],
  ])('is found in the line %j', (line, found) =>
    expect(findBareAddresses(line)).toEqual(found.map((text) => ({ text, index: line.indexOf(text) }))),
  );
});

describe('the cookie jar', () => {
  it.each([
    [['a=1=2; HttpOnly', 'b=2; Path=/'], 'http://shop.localhost:9/in/x', 'a=1=2; b=2'],
    [['a=1', 'b=2; Path=/'], 'http://shop.localhost/inside', 'b=2'],
    [['a=1', 'a=2'], 'http://shop.localhost/in', 'a=2'],
    [['a=1', 'a=; Max-Age=0', 'b=1; Max-Age=1', 'c=1; Max-Age=3'], 'http://shop.localhost/in', 'c=1'],
    [['a=1; Expires=Thu, 01 Jan 1970 00:00:01 GMT'], 'http://shop.localhost/in', ''],
    [['a=1', 'b=2; Domain=.shop.localhost', 'c=3; Domain=x.shop.localhost'], 'http://x.shop.localhost/in', 'b=2'],
  ])('that has %j sends to %s two seconds later: %j', (headers, url, sent) => {
    const jar = new CookieJar();
    for (const header of headers) jar.store(new URL('http://shop.localhost/in/login'), header, 0);
    expect(jar.headerFor(new URL(url), 2000)).toBe(sent);
  });
});

describe("a page's request", () => {
  async function startEcho() {
    const server = http.createServer(async (request, response) => {
      const { host, origin, cookie } = request.headers;
      response.setHeader('set-cookie', 'id=7').end(`${host} ${origin} ${cookie} ${await text(request)}`);
    });
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return { server, host: `shop.localhost:${(server.address() as AddressInfo).port}` };
  }

  async function post(host: string, origin: string, jar: CookieJar): Promise<string> {
    const headers = { host: 'school.example', origin };
    const request: PageRequest = { id: '', url: `http://${host}/`, method: 'POST', headers, body: Buffer.from('a=1') };
    let shown = '';
    for await (const part of answerRequest(request, jar, inEnglish, new AbortController().signal))
      shown += part.kind === 'bytes' ? Buffer.from(part.bytes) : part.kind === 'failed' ? part.html : '';
    return shown;
  }

  it("has the lab's host and origin, and its cookies unless another site sends the form", async () => {
    const { host } = await startEcho();
    const jar = new CookieJar();
    expect(await post(host, 'https://school.example', jar)).toBe(`${host} http://${host} undefined a=1`);
    expect(await post(host, 'https://school.example', jar)).toBe(`${host} http://${host} id=7 a=1`);
    expect(await post(host, 'https://other.example', jar)).toBe(`${host} https://other.example undefined a=1`);
  });

  it('gets a page that says so if nothing listens', async () => {
    const { server, host } = await startEcho();
    await once(server.close(), 'close');
    expect(await post(host, '', new CookieJar())).toContain(`<h1>Nothing answers at ${host}</h1>`);
  });
});
