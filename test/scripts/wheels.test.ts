import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { lessonsFolder } from '../../scripts/lesson/course.ts';
import { fetchWheels } from '../../scripts/python/fetch-wheels.ts';
import { packagesMissingFor } from '../../src/editor/extension/course/library/lesson-packages.ts';
import { pythonCheck } from '../../src/lab/cli/doctor/python-check.ts';
import { runChecks } from '../../src/lab/cli/doctor/report.ts';
import { makeCertificate, makeKey } from '../../src/platform/real/certificates.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const scratch = temporaryFolder();
const newFolder = () => mkdtempSync(path.join(scratch, 'folder-'));
const wheel = 'a-1.0-py3-none-any.whl';

const key = await makeKey();
const cert = makeCertificate({
  keyPem: key,
  subject: [['CN', 'index']],
  alternativeNames: ['127.0.0.1', 'index.localhost'],
  days: 1,
});
const caFile = path.join(scratch, 'ca.pem');
writeFileSync(caFile, cert);
/** The first part of the path is the content of the wheel. */
const index = https.createServer({ key, cert }, ({ url = '' }, response) => {
  const content = url.split('/')[1];
  response.statusCode = Number(content) || 200;
  response.end(url.endsWith('.whl') ? content : `<a href="${wheel}">a</a>`);
});
const tunnels: (string | undefined)[] = [];
const proxy = http.createServer().on('connect', ({ url }, socket) => {
  tunnels.push(url);
  socket.write('HTTP/1.1 200 OK\r\n\r\n');
  index.emit('connection', socket);
});
const [port, proxyPort] = await Promise.all(
  [index, proxy].map(async (server) => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }),
);
afterAll(() => {
  for (const server of [index, proxy]) server.close();
});

async function fetchFrom(content: string, variables: NodeJS.ProcessEnv = {}, cache = newFolder()): Promise<string> {
  const environment = {
    PIP_CONFIG_FILE: '/dev/null',
    PIP_INDEX_URL: `https://127.0.0.1:${port}/${content}`,
    npm_config_cafile: caFile,
  };
  const checksums = { [wheel]: createHash('sha256').update('right').digest('hex') };
  return String((await fetchWheels(cache, { ...environment, ...variables }, checksums))[0]?.bytes);
}

describe('the wheels of a build', () => {
  it.each(['HTTPS_PROXY', 'PIP_PROXY', 'npm_config_https_proxy', 'npm_config_proxy'])(
    'come through %s',
    async (name) => {
      const host = `index.localhost:${port}`;
      const variables = { PIP_INDEX_URL: `https://${host}/right`, [name]: `http://127.0.0.1:${proxyPort}` };
      expect([await fetchFrom('', variables), tunnels.splice(0)]).toEqual(['right', [host, host]]);
    },
  );

  it('fail with the cause', async () => {
    await expect(fetchFrom('right', { npm_config_cafile: '' })).rejects.toThrow('DEPTH_ZERO_SELF_SIGNED_CERT');
    await expect(fetchFrom('503')).rejects.toThrow(`127.0.0.1:${port} answers with status 503`);
    await expect(fetchFrom('404')).rejects.toThrow(`the package index does not have ${wheel}`);
  });

  it('are cached only if their checksum is right', async () => {
    const cache = newFolder();
    await expect(fetchFrom('wrong', {}, cache)).rejects.toThrow(`${wheel} has a wrong checksum`);
    expect([await fetchFrom('right', {}, cache), await fetchFrom('503', {}, cache)]).toEqual(['right', 'right']);
  });

  it('are named by the doctor and by the lesson that needs them, if they are missing', async () => {
    const dist = newFolder();
    const context = { dataFolder: '', scratchFolder: '', cliPath: path.join(dist, 'cli.js') };
    const ask = async () => [
      (await runChecks([pythonCheck], context, 'en')).text.split('\n\n')[1],
      await packagesMissingFor(path.join(lessonsFolder, 'web-service-python'), dist),
      await packagesMissingFor(path.join(lessonsFolder, 'docker-build-python'), dist),
    ];
    expect(await ask()).toEqual([
      '[FAILED] Python: missing from this build: pip, Flask. Build Drydock again where a Python package index can be reached',
      ['pip', 'Flask'],
      [],
    ]);
    mkdirSync(path.join(dist, 'python', 'drydock-wheels'), { recursive: true });
    for (const file of ['pip.zip', 'drydock-wheels/flask-3.whl']) writeFileSync(path.join(dist, 'python', file), '');
    expect(await ask()).toEqual(['[ok] Python: pip and Flask are bundled', [], []]);
  });
});
