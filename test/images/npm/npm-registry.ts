import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { tarEnd, writeEntry } from '../../../src/base/index.ts';

export interface TestPackage {
  readonly manifest: { readonly name: string; readonly version: string; readonly [field: string]: unknown };
  readonly files?: Readonly<Record<string, string>>;
  /** Replaces the right checksum. */
  readonly integrity?: string;
}

/** An npm registry on the loopback. The package `node` stands for that of every kind of machine. */
export async function startRegistry(packages: readonly TestPackage[]) {
  const archives = packages.map(archiveOf);
  const requests: string[] = [];
  const server = createServer(({ url: path = '' }, response) => {
    requests.push(path);
    const archive = archives[packages.findIndex((one) => pathOf(one) === path)];
    const name = path.slice(1).replace(/^node-.*/, 'node');
    const versions = packages.flatMap((one, index) => {
      const integrity =
        one.integrity ??
        `sha512-${createHash('sha512')
          .update(archives[index] as Buffer)
          .digest('base64')}`;
      const dist = { tarball: url + pathOf(one), integrity };
      return one.manifest.name === name ? [[one.manifest.version, { ...one.manifest, dist }]] : [];
    });
    response.end(archive ?? JSON.stringify({ name, versions: Object.fromEntries(versions) }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, requests, close: () => server.close().closeAllConnections() };
}

const pathOf = ({ manifest: { name, version } }: TestPackage) => `/${name}/-/${name}-${version}.tgz`;

function archiveOf({ manifest, files }: TestPackage): Buffer {
  const entries = Object.entries({ 'package.json': JSON.stringify(manifest), ...files }).map(([name, text]) =>
    writeEntry({ name: `package/${name}`, type: 'file', mode: 0o644, modifiedMs: 0, data: Buffer.from(text) }),
  );
  return gzipSync(Buffer.concat([...entries, tarEnd]));
}
