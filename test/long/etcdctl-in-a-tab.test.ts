// @module-tag mocks
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { connect } from '../../src/platform/browser/node/net.ts';
import { connectEtcd } from '../../src/control-plane/etcd/wire/index.ts';
import { serveEtcd } from '../control-plane/etcd/wire/served-etcd.ts';
import { ours, play, transcripts } from '../tools/etcdctl/play.ts';
import { formatTranscript } from '../tools/kubectl/transcript.ts';

const withDefault = vi.hoisted(() => (module: object) => ({ ...module, default: module }));
vi.mock('node:net', async () => withDefault(await import('../../src/platform/browser/node/net.ts')));
vi.mock('node:tls', async () => withDefault(await import('../../src/platform/browser/node/tls.ts')));
vi.mock('node:http2', async () => withDefault(await import('../../src/platform/browser/node/http2.ts')));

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
