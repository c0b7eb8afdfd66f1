// @module-tag isolated
import { writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { connect } from '../../src/platform/browser/node/net.ts';
import { formatTranscript } from '../tools/kubectl/transcript.ts';

// As the site's build does. Vitest's mocks can't give a built-in module a default export.
registerHooks({
  resolve(specifier, context, next) {
    const name = /^node:(net|tls|http2)$/.exec(specifier)?.[1];
    if (name === undefined) return next(specifier, context);
    const file = JSON.stringify(new URL(`../../src/platform/browser/node/${name}.ts`, import.meta.url));
    const source = `export * from ${file}; export * as default from ${file};`;
    return { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
  },
});
const { connectEtcd } = await import('../../src/control-plane/etcd/wire/index.ts');
const { serveEtcd } = await import('../control-plane/etcd/wire/served-etcd.ts');
const { ours, play, transcripts } = await import('../tools/etcdctl/play.ts');

describe("etcdctl and etcd on the browser's net, tls and http2", () => {
  it.each(transcripts)('print what the real ones print: $name', async ({ exchanges }) => {
    const { folder } = await serveEtcd();
    writeFileSync(path.join(folder, 'lock'), String(process.pid));
    const env = { ETCDCTL_COMMAND_TIMEOUT: '60s', DRYDOCK_LAB: folder };
    const printed = formatTranscript('', await play(ours, exchanges, { cwd: folder, env }));
    expect(printed.replaceAll('etcd-1', 'default')).toBe(formatTranscript('', exchanges));
  });

  it("meet on a stream in memory, as in a pod, but only with the client's certificate", async () => {
    const address = (await serveEtcd()).address();
    const statusWith = async (given: typeof address) => {
      const client = connectEtcd(given, (host, port) => connect(port, host));
      return client.status({}).finally(() => client.close());
    };
    expect((await statusWith(address)).leader).not.toBe(0n);
    await expect(statusWith({ ...address, cert: '', key: '' })).rejects.toThrow('certificate required');
  });
});
