import { readFileSync } from 'node:fs';
import { encodeText } from '../../src/base/index.ts';
import { serveApi, simulatedOutbound } from './simulated-https.ts';
import type { ClusterSpec } from '../../src/lab/cluster/index.ts';
import { readText } from '../nodes/containers/lab.ts';
import { testCertificates } from '../control-plane/apiserver/http/harness.ts';
import { newTestCertificate } from '../control-plane/apiserver/http/outbound/tls-server.ts';
import { type LabState, startSimulatedLab } from '../support/simulated-lab.ts';
import { openScriptShell } from '../control-plane/controllers/script-shell.ts';

export const stack = readFileSync(new URL('../../media/monitoring/stack.yaml', import.meta.url), 'utf8');

export type MonitoringLab = Awaited<ReturnType<typeof startMonitoringLab>>;

/** A cluster of two nodes in virtual time, whose pods reach the API server, and can be called by it. */
export async function startMonitoringLab(more: Partial<ClusterSpec> = {}, stored?: LabState) {
  const { authority, server } = await testCertificates();
  const apiPort = 6443;
  const frontProxy = await newTestCertificate(['front-proxy-client']);
  const spec: Partial<ClusterSpec> = {
    systemPods: true,
    authorityPem: authority.certificatePem,
    frontProxyCa: frontProxy.certificatePem,
    apiPort: () => apiPort,
    outbound: (dialer) => simulatedOutbound(() => fixture.world, dialer, frontProxy),
    ...more,
  };
  const fixture = await startSimulatedLab(spec, stored);
  const { world, cluster } = fixture;
  const side = { identity: server };
  const listener = await world.sockets.listen(apiPort, (plain) => {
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
      const plain = await cluster.network.dial(hostname, Number(port || (protocol === 'https:' ? 443 : 80)));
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
      listener.dispose();
    },
  };
}
