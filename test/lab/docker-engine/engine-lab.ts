import type { IncomingMessage } from 'node:http';
import https from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { tarEnd, writeEntry } from '../../../src/base/index.ts';
import { dockerEngines } from '../../../src/kubernetes/api/index.ts';
import { issueClientCertificate, loadOrCreateCertificates } from '../../../src/control-plane/apiserver/http/index.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A lab on disk, in a process of its own, with clients for its Docker. */
export async function startEngineLab() {
  const home = temporaryFolder();
  const program = await buildProgram();
  const start = async () => {
    const cluster = await spawnLab(program, home, ['--data-dir', path.join(home, 'lab')]);
    const session = await connectSession(cluster.kubeconfig, 30_000, () => undefined);
    const { status } = await session.client.resource(dockerEngines).get({ name: 'local' });
    return { cluster, session, port: new URL(status.host).port };
  };
  let running = await start();
  const world = createRealWorld(path.join(home, 'lab'));
  const { authority } = await loadOrCreateCertificates(world.disk, 'pki', world);
  const end = async (signal: NodeJS.Signals) => {
    running.session.dispose();
    running.cluster.process.kill(signal);
    await running.cluster.exited;
  };
  return {
    home,
    api: () => running.session.client,
    /** A client with a certificate of these groups, or without one. */
    async docker(groups?: readonly string[]) {
      const pair = groups && (await issueClientCertificate(authority, 'somebody', groups, world));
      const tls = { ca: authority.certificatePem, cert: pair?.certificatePem, key: pair?.keyPem };
      const send = async (line: string, body?: unknown, headers = {}) => {
        const [method, target] = line.split(' ');
        const bytes = body instanceof Uint8Array ? body : Buffer.from(JSON.stringify(body) ?? '');
        const place = { host: '127.0.0.1', port: running.port, method, path: target };
        const response = await new Promise<IncomingMessage>((resolve, reject) =>
          https
            .request({ ...place, ...tls, headers: { 'content-length': bytes.length, ...headers } }, resolve)
            .on('error', reject)
            .end(bytes),
        );
        return { status: response.statusCode, text: (await text(response)).trim() };
      };
      const lastLine = async (sent: ReturnType<typeof send>) => JSON.parse((await sent).text.split('\n').at(-1) ?? '');
      return {
        send,
        connect: () => connect({ host: '127.0.0.1', port: Number(running.port), ...tls }),
        build: async (name: string, files: Readonly<Record<string, string | Buffer>>) =>
          lastLine(send(`POST /build?t=${name}`, await tarOf(files))),
        push: (name: string) =>
          lastLine(send(`POST /images/${name}/push`, {}, { 'x-registry-auth': btoa('{"username":"me"}') })),
        /** Runs a container to its end. Returns its output, or why it was refused. */
        async run(config: object): Promise<string> {
          const { Id, message } = await lastLine(send('POST /containers/create', { Tty: true, ...config }));
          if (Id === undefined) return message;
          const started = await send(`POST /containers/${Id}/start`);
          if (started.status !== 204) return JSON.parse(started.text).message;
          await send(`POST /containers/${Id}/wait`);
          return (await send(`GET /containers/${Id}/logs?stdout=1&stderr=1`)).text.replaceAll('\r', '');
        },
      };
    },
    async killAndStart() {
      await end('SIGKILL');
      running = await start();
    },
    stop: () => end('SIGTERM'),
  };
}

/** An archive of these files. */
export async function tarOf(files: Readonly<Record<string, string | Buffer | { linkname: string }>>): Promise<Buffer> {
  const entries = Object.entries(files).map(([name, content]) => {
    const entry = { name, mode: 0o644, modifiedMs: Date.now(), data: new Uint8Array() };
    if (name.endsWith('/')) return writeEntry({ ...entry, name: name.slice(0, -1), type: 'folder', mode: 0o755 });
    return typeof content === 'string' || Buffer.isBuffer(content)
      ? writeEntry({ ...entry, type: 'file', data: Buffer.from(content) })
      : writeEntry({ ...entry, type: 'link', target: content.linkname });
  });
  return Buffer.concat([...entries, tarEnd]);
}
