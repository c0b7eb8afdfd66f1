import { createDeferred, decodeText, type Disposable, messageOf } from '../../../../base/index.ts';
import { verifyClientCertificate } from '../../../../control-plane/apiserver/http/index.ts';
import { unlessFileError } from '../../../../linux/kernel/index.ts';
import type { HeldSettings } from '../../control-planes/index.ts';
import { itemsOf } from './flags.ts';
import { readKeyPair } from './key-files.ts';
import { FatalError, log, readText, type Run } from './run.ts';

/** Kubernetes: storagebackend/factory, dialTimeout. */
const dialMsMax = 20_000;
const factoryFailure = 'Error creating leases: error creating storage factory: ';

/** How an API server's flags say to reach etcd. */
export interface EtcdClient {
  readonly servers: readonly string[];
  readonly certificatePem: string;
  readonly authoritiesPem: string;
}

/** Reads the flags and files for etcd. */
export function readEtcdClient(run: Run): EtcdClient {
  const servers = itemsOf(run.flags.get('etcd-servers'));
  if (servers.length === 0) throw new Error('--etcd-servers must be specified');
  const [ca, certificate, key] = ['cafile', 'certfile', 'keyfile'].map((name) => run.flags.get(`etcd-${name}`) ?? '');
  try {
    if (!certificate !== !key)
      throw new Error(`KeyFile and CertFile must both be present[key: ${key}, cert: ${certificate}]`);
    const certificatePem = readKeyPair(run, 'etcd-certfile', 'etcd-keyfile');
    return { servers, certificatePem, authoritiesPem: ca ? readText(run, ca) : '' };
  } catch (error) {
    throw new FatalError(factoryFailure + messageOf(error));
  }
}

/**
 * Serves whenever the flags lead to the lab's etcd; no connection is made. Exits if etcd runs and they don't. Unlike the
 * original, it waits for an etcd that is off, so that no back-off delays the recovery.
 */
export async function serveWithEtcd(run: Run, client: EtcdClient, serve: () => Disposable): Promise<void> {
  const { process, cluster } = run;
  const { holds } = cluster.planes;
  while (true) {
    const wasOn = holds.isOn('etcd');
    const changed = createDeferred<void>();
    const waits = [holds.onChange(() => holds.isOn('etcd') !== wasOn && changed.resolve())];
    try {
      const problem = findProblem(run, client);
      if (problem === undefined) waits.push(serve());
      await log(run, problem === undefined ? 'I' : 'W', problem ?? 'serving the API');
      const giveUp = () => changed.reject(new FatalError(`${factoryFailure}context deadline exceeded`));
      if (problem !== undefined && wasOn) waits.push(process.system.clock.schedule(dialMsMax, giveUp));
      await process.block(changed.promise);
    } finally {
      for (const wait of waits) wait.dispose();
    }
  }
}

function findProblem(run: Run, client: EtcdClient): string | undefined {
  const etcd = etcdSettings(run);
  const tlsProblem = handshakeProblem(client, etcd);
  const listeners = etcd.clientUrls.map((url) => splitUrl(run, url));
  const { ip: podIp } = run.process.system.network;
  const problems = client.servers.map((server) => {
    const { address, ip, port, isPlain } = splitUrl(run, server);
    const isNode = ip === run.node.ip || (ip === '127.0.0.1' && podIp === run.node.ip);
    const listener = listeners.find((each) => isNode && each.port === port && [ip, '0.0.0.0'].includes(each.ip));
    let cause = isPlain ? undefined : tlsProblem;
    if (listener === undefined) cause = `transport: Error while dialing: ${dialFailure(ip, port, isNode)}`;
    else if (listener.isPlain !== isPlain)
      cause = isPlain ? 'error reading server preface: EOF' : 'transport: authentication handshake failed: EOF';
    return (
      cause &&
      `grpc: addrConn.createTransport failed to connect to {Addr: "${address}", ServerName: "${address}"}. Err: connection error: desc = "${cause}"`
    );
  });
  return problems.includes(undefined) ? undefined : problems[0];
}

function etcdSettings({ cluster: { planes }, node }: Run): HeldSettings['etcd'] {
  if (!planes.holds.isOn('etcd')) return { clientUrls: [] };
  const read = (name: string) =>
    unlessFileError(() => decodeText(node.files.readFile(`/etc/kubernetes/pki/etcd/${name}`)));
  const clientUrls = ['https://0.0.0.0:2379'];
  return (
    planes.holds.settingsOf('etcd') ?? {
      clientUrls,
      certificatePem: read('server.crt'),
      authoritiesPem: read('ca.crt'),
    }
  );
}

/** Dates are not checked, so that no component stops in an old lab. */
function handshakeProblem(client: EtcdClient, etcd: HeldSettings['etcd']): string | undefined {
  const isSigned = (pem: string, authoritiesPem: string) => verifyClientCertificate(pem, authoritiesPem) !== undefined;
  if (etcd.certificatePem && !isSigned(etcd.certificatePem, client.authoritiesPem))
    return 'transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority';
  if (etcd.authoritiesPem && !isSigned(client.certificatePem, etcd.authoritiesPem))
    return 'error reading server preface: remote error: tls: bad certificate';
  return undefined;
}

function splitUrl({ node }: Run, url: string) {
  const [address = ''] = url.replace(/^https?:\/\//, '').split('/');
  const [host = '', port = ''] = address.split(':');
  const ip = host === 'localhost' ? '127.0.0.1' : host === node.name ? node.ip : host;
  return { address, ip, port, isPlain: url.startsWith('http://') };
}

function dialFailure(ip: string, port: string, isNode: boolean): string {
  if (port === '') return `dial tcp: address ${ip}: missing port in address`;
  if (!/^[\d.]+$/.test(ip)) return `dial tcp: lookup ${ip}: no such host`;
  return `dial tcp ${ip}:${port}: connect: ${isNode || ip.startsWith('127.') ? 'connection refused' : 'no route to host'}`;
}
