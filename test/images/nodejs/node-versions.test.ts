import { mkdtempSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { createPackages } from '../../../src/platform/real/index.ts';
import { createLab } from '../../nodes/containers/lab.ts';
import { buildPreload } from './node-lab.ts';
import { startRegistry } from '../npm/npm-registry.ts';
import { needsPosix } from '../../support/needs.ts';

let preload: Awaited<ReturnType<typeof buildPreload>>;
let registry: Awaited<ReturnType<typeof startRegistry>>;
beforeAll(async () => {
  preload = await buildPreload();
  const files = { 'bin/node': '#!/bin/sh\necho fetched' };
  registry = await startRegistry([
    { manifest: { name: 'node', version: '18.9.0' }, files },
    { manifest: { name: 'node', version: '18.19.1' }, files },
    { manifest: { name: 'node', version: '16.20.2' }, files, integrity: 'sha512-other' },
  ]);
});
afterAll(() => registry.close());

function open({ downloads = true, url = registry.url } = {}) {
  const folder = mkdtempSync(preload.rootFolder);
  const environment = { HOME: folder, npm_config_registry: url };
  const packages = createPackages({ cacheFolder: folder, scratchFolder: folder, downloads, environment });
  const notes: string[] = [];
  const lab = createLab({ processFiles: { ...preload, packages, onVersionNote: (text) => notes.push(text) } });
  registry.requests.length = 0;
  const versionOf = async (image: string, more: Partial<ContainerConfig> = {}) => {
    const { id } = await lab.run({ image, args: ['-v'], ...more });
    await lab.exit(id);
    return lab.log(id);
  };
  return { lab, notes, versionOf };
}

const own = process.versions.node;

describe('the version of Node.js', () => {
  // The test's Node.js is a shell script.
  it('is fetched once, and warns that it protects less', needsPosix, async () => {
    const { notes, versionOf } = open();
    expect(await Promise.all([versionOf('node:18'), versionOf('node:18-alpine')])).toEqual(['fetched\n', 'fetched\n']);
    expect(await versionOf('node:18-slim')).toBe('fetched\n');
    expect(registry.requests).toHaveLength(2);
    expect(notes.at(-1)).toBe(
      'node-1 pulled node:18-slim. Node.js 18.19.1 has no permission model to keep programs away from your files. Run only programs that you trust.',
    );
  });

  it('is fetched only for a tag that names another major version, from 14 on', async () => {
    const { lab } = open();
    for (const image of ['luksa/kubia', 'node:7', 'node', 'node:alpine', `node:${own.split('.')[0]}`])
      await lab.images.pullImage(image);
    expect(registry.requests).toEqual([]);
  });

  it.each([
    [{}, 'its package has a wrong checksum'],
    [{ url: 'http://127.0.0.1:2' }, "127.0.0.1:2 can't be reached (ECONNREFUSED)"],
    [{ downloads: false }, 'downloads are switched off'],
  ])("is the lab's own with %j, because %s", async (options, reason) => {
    const { lab, notes } = open(options);
    await lab.images.pullImage('node:16');
    expect(notes).toEqual([`node-1 pulled node:16. Node.js ${own} runs instead of 16.20.2: ${reason}`]);
  });

  it("is named in the container's log if the download has failed", async () => {
    expect(await open().versionOf('node:16')).toBe(
      `drydock: Node.js ${own} runs instead of 16.20.2: it is not downloaded. Try: docker pull node:16.20.2\ndrydock: On a real cluster this would fail if the code needs another Node.js than 16.20.2.\nv${own}\n`,
    );
  });
});
