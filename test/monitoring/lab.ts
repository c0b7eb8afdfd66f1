import { readFileSync } from 'node:fs';
import { StatusError } from '../../src/kubernetes/api/index.ts';
import type { ApiServer } from '../../src/control-plane/apiserver/index.ts';
import { type ByteDuplex, decodeText, encodeText } from '../../src/base/index.ts';
import { readText } from '../nodes/containers/lab.ts';
import { testCertificates } from '../control-plane/apiserver/http/harness.ts';
import { startConformanceCluster } from '../conformance/cluster.ts';
import { openScriptShell } from '../control-plane/controllers/script-shell.ts';

export const stack = readFileSync(new URL('../../media/monitoring/stack.yaml', import.meta.url), 'utf8');

export type MonitoringLab = Awaited<ReturnType<typeof startMonitoringLab>>;

/** A cluster of two nodes in virtual time, whose pods can list and watch objects. */
export async function startMonitoringLab() {
  const { authority, server } = await testCertificates();
  const apiPort = 6443;
  const spec = { systemPods: true, authorityPem: authority.certificatePem, apiPort: () => apiPort };
  const fixture = await startConformanceCluster(2, undefined, spec);
  const { world, cluster } = fixture;
  const side = { identity: server };
  await world.sockets.listen(apiPort, (plain) => {
    world.tls
      .accept(plain, () => side)
      .then((connection) => serveApi(cluster.apiServer, connection))
      .catch(() => undefined); // the pod has ended
  });
  const shell = await openScriptShell(fixture);

  /** Asks from the first node. Resolves with the status and the body. */
  async function ask(url: string, token?: string, method = 'GET'): Promise<readonly [number, string]> {
    const { protocol, hostname, port, pathname, search } = new URL(url);
    const exchange = async () => {
      const plain = await cluster.network.dial(hostname, Number(port));
      const { reader, writer } = protocol === 'https:' ? await world.tls.connect(plain) : plain;
      const login = token === undefined ? '' : `Authorization: Bearer ${token}\r\n`;
      await writer.write(encodeText(`${method} ${pathname}${search} HTTP/1.0\r\n${login}\r\n`));
      const text = await readText(reader);
      writer.end();
      return [Number(text.split(' ')[1]), text.slice(text.indexOf('\r\n\r\n') + 4)] as const;
    };
    let answer: readonly [number, string] | undefined;
    exchange().then(
      (got) => (answer = got),
      (error: Error) => (answer = [0, error.message]),
    );
    return fixture.eventually(url, () => answer);
  }

  const prometheus = 'http://prometheus.monitoring.svc.cluster.local:9090';
  const api = async (path: string) => JSON.parse((await ask(`${prometheus}/api/v1/${path}`))[1]).data;
  return {
    ...fixture,
    run: shell.run,
    apply: (yaml: string) => shell.run(`kubectl apply -f - <<EOF\n${yaml}\nEOF`),
    ask,
    api,
    /** The result as lines: the values of the labels, and the number. */
    async query(text: string): Promise<string[]> {
      const { result } = await api(`query?query=${encodeURIComponent(text)}`);
      const lineOf = ({ metric, value }: { metric: object; value: [number, string] }) =>
        [...Object.values(metric), value[1]].join(' ');
      return result.map(lineOf).sort();
    },
    async stop() {
      await shell.close();
      await fixture.stop();
    },
  };
}

/** Serves one list or watch. The real HTTP server would need real time. */
async function serveApi(apiServer: ApiServer, { reader, writer }: ByteDuplex): Promise<void> {
  const head = decodeText((await reader.read()) ?? new Uint8Array());
  const { pathname, searchParams } = new URL(head.split(' ')[1] ?? '', 'https://api');
  const verdict = await apiServer.authenticateToken(/Bearer (\S+)/.exec(head)?.[1] ?? '');
  if (!verdict.done) throw new Error(verdict.message);
  const send = (text: string) => void writer.write(encodeText(text)).catch(() => undefined);
  const answer = (status: string, body: string) => {
    send(`HTTP/1.1 ${status}\r\nContent-Type: text/plain\r\n\r\n${body}`);
    writer.end();
  };
  if (pathname === '/metrics')
    return answer(
      apiServer.authorize(verdict.user, { verb: 'get', path: pathname }).allowed ? '200 OK' : '403 Forbidden',
      '',
    );
  const [, group = '', version = '', namespace = '', resource = ''] =
    /^\/api(?:s\/([^/]+))?\/(\w+)(?:\/namespaces\/([^/]+))?\/(\w+)$/.exec(pathname) ?? [];
  const { watch, timeoutSeconds: _, limit, ...query } = Object.fromEntries(searchParams);
  const request = { group, version, resource, namespace, query: { ...query, ...(limit && { limit: Number(limit) }) } };
  const transport = apiServer.transportFor(verdict.user);
  if (watch === undefined)
    return transport.request({ ...request, verb: 'list' }).then(
      (list) => answer('200 OK', JSON.stringify(list)),
      (error) => answer('403 Forbidden', JSON.stringify(error instanceof StatusError ? error.status : error)),
    );
  send('HTTP/1.1 200 OK\r\n\r\n');
  const watching = transport.watch(request, {
    onEvents: (events) => send(events.map((event) => `${JSON.stringify(event)}\n`).join('')),
    onClose: () => writer.end(),
  });
  await reader.read().finally(() => watching.dispose());
}
