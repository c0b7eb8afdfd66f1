import { createHash } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readPipConfig } from '../../src/platform/real/packages/pip-config.ts';
import { openPythonIndex } from '../../src/platform/real/packages/python-index.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const folder = temporaryFolder();
const wheel = 'a-1.0-py3-none-any.whl';
const sha256 = createHash('sha256').update('wheel').digest('hex');
const listed = { name: wheel, sha256, requiresPython: '>=3.9', isYanked: false };
const jsonFile = { filename: wheel, url: `/files/${wheel}`, hashes: { sha256 }, 'requires-python': '>=3.9' };
const logins: (string | undefined)[] = [];

const server = createServer(({ url, headers }, response) => {
  logins.push(headers.authorization);
  const json = (files: object[]) =>
    response
      .writeHead(200, { 'content-type': 'application/vnd.pypi.simple.v1+json', 'content-encoding': 'gzip' })
      .end(gzipSync(JSON.stringify({ files })));
  if (url === '/json/a/') json([jsonFile, { ...jsonFile, filename: '../../evil.whl' }]);
  else if (url === '/json/damaged/') json([{ ...jsonFile, hashes: { sha256: '00' } }]);
  else if (url === '/html/a/') response.writeHead(301, { location: '/moved/a/' }).end();
  else if (url === '/moved/a/')
    response.end(`<a href="../../files/${wheel}#sha256=${sha256}"\n data-requires-python="&gt;=3.9">${wheel}</a>
<A data-yanked="" href='a-0.1.tar.gz'>a</A><a href="../">up</a>`);
  else if (url === `/files/${wheel}`) response.end('wheel');
  else response.writeHead(url?.startsWith('/locked') ? 401 : 404).end();
});
let host = '';
beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => server.close());

function open(
  indexUrl: string | undefined,
  { downloads = true, cacheFolder = mkdtempSync(join(folder, 'cache-')) } = {},
) {
  return openPythonIndex({ cacheFolder, downloads, environment: { PIP_CONFIG_FILE: '/dev/null' } }, indexUrl);
}

describe("Python's package index", () => {
  it('lists a project in both formats, without addresses', async () => {
    expect(await (await open(`http://${host}/json`)).list('a')).toEqual([listed]);
    expect(await (await open(`http://${host}/html/`)).list('a')).toEqual([
      listed,
      { name: 'a-0.1.tar.gz', isYanked: true },
    ]);
    expect(await (await open(`http://${host}/json`)).list('unknown')).toEqual([]);
  });

  it('has what it has downloaded also without downloads', async () => {
    const cacheFolder = mkdtempSync(join(folder, 'cache-'));
    const online = await open(`http://${host}/json`, { cacheFolder });
    await online.list('a');
    expect(String(await online.fetch('a', wheel))).toBe('wheel');
    const offline = await open(undefined, { downloads: false, cacheFolder });
    expect(await offline.list('a')).toEqual([{ ...listed, offlineReason: expect.stringContaining('switched off') }]);
    expect(String(await offline.fetch('a', wheel))).toBe('wheel');
    await expect(offline.list('b')).rejects.toThrow('downloads are switched off');
    writeFileSync(join(cacheFolder, 'pip', 'a', wheel), 'wheeL');
    await expect(offline.fetch('a', wheel)).rejects.toThrow("can't be downloaded now");
    expect(String(await online.fetch('a', wheel))).toBe('wheel');
  });

  it('goes on if an extra index fails', async () => {
    const environment = { PIP_CONFIG_FILE: '/dev/null', PIP_EXTRA_INDEX_URL: `http://${host}/locked` };
    const index = await openPythonIndex({ cacheFolder: folder, downloads: true, environment }, `http://${host}/json`);
    expect(await index.list('a')).toEqual([listed]);
  });

  it('sends the login of its address, and never shows it', async () => {
    const index = await open(`http://me:secret@${host}/html`);
    logins.length = 0;
    await index.list('a');
    await index.fetch('a', wheel);
    expect(logins).toEqual(Array(3).fill(`Basic ${btoa('me:secret')}`));
    await expect((await open(`http://me:secret@${host}/locked`)).list('a')).rejects.toThrow(
      new Error(`${host} answers with status 401`),
    );
  });

  it('refuses a wrong checksum, names that are paths, and plain HTTP', async () => {
    const index = await open(`http://${host}/json`);
    await index.list('damaged');
    await expect(index.fetch('damaged', wheel)).rejects.toThrow('has a wrong checksum');
    await expect(index.list('../a')).rejects.toThrow('is not the name of a project');
    await expect(index.fetch('a', '../a.whl')).rejects.toThrow('is not the name of a package');
    await expect((await open('http://index.invalid')).list('a')).rejects.toThrow('does not use HTTPS');
    await expect((await open(undefined)).list('a')).rejects.toThrow('Set the variable PIP_INDEX_URL');
  });
});

it("reads pip's configuration as Windows saves it, and variables win", async () => {
  const file = join(folder, 'pip.ini');
  const text = `\uFEFF[install]\nindex_url: https://b/simple\n; note\n[global]\nindex-url = https://a/simple\nproxy=http://p\ntrusted-host =\n  a\n  b\n[list]\nproxy=x\n`;
  writeFileSync(file, text.replaceAll('\n', '\r\n'));
  expect(await readPipConfig({ HOME: folder, PIP_CONFIG_FILE: file, PIP_CERT: 'c.pem' })).toMatchObject({
    indexUrl: 'https://b/simple',
    proxy: 'http://p',
    trustedHosts: ['a', 'b'],
    cert: 'c.pem',
  });
});
