// Sends the request of a PacketTrace with a URL. It uses the simulated network alone, and never a socket of the computer.
import {
  type ByteDuplex,
  createDeferred,
  DisposableStore,
  shortText,
  toDisposable,
  type PortProblem,
} from '../../base/index.ts';
import {
  type CallPod,
  type ObservedCall,
  type Pod,
  type RequestResult,
  type RequestUrl,
  uidOnNode,
} from '../../kubernetes/api/index.ts';
import { httpGet } from '../../nodes/kubelet/index.ts';
import { embeddedIpv4 } from '../../formats/index.ts';
import { dialInstalledIngress, type Flow, type LoadBalancers, type Network } from '../../nodes/network/index.ts';
import { type PodNetwork, traceUserAgent } from '../../linux/kernel/net/index.ts';
import { TlsError, type World } from '../../platform/index.ts';
import { attemptOf, identityOf } from './connection-attempt.ts';

/** What a request needs besides the network. The clock shows real time, because real programs answer. */
export interface RequestTools extends Pick<World, 'clock' | 'tls'> {
  readonly loadBalancers: Pick<LoadBalancers, 'dial' | 'isInPool' | 'dialPoolAddress'>;
  readonly localPort?: ((port: number) => LocalPort | undefined) | undefined;
}

/** Where a port of the computer leads: to a port of a Docker container, or through a port-forward to one of a pod. */
export interface LocalPort {
  readonly container?: string;
  readonly pod?: Pod;
  readonly port: number;
  /** Of a port-forward, whose port is kubectl's and not the lab's. */
  readonly portProblem?: PortProblem | undefined;
  dial(): Promise<ByteDuplex>;
}

type Answer = Omit<RequestResult, 'calls'>;

/** Longer than a resolver and the ingress controller wait, so that their failures are seen. */
const timeoutMs = 8_000;
/** By then, the report of a Docker container has what the request has caused. */
const reportWaitMs = 300;
const callsMax = 64;
const locationLengthMax = 253;

/** Sends one GET, or only connects for tcp. Without a client, it enters where the computer's requests do. Never rejects. */
export async function tryRequest(
  url: RequestUrl,
  client: { readonly pod: CallPod; readonly network: PodNetwork } | undefined,
  network: Network,
  tools: RequestTools,
): Promise<RequestResult> {
  const store = new DisposableStore();
  const stopped = createDeferred<Answer>();
  const calls = new Map<string, ObservedCall>();
  const reached = new Set<string | undefined>();
  const note = (call: ObservedCall): void => {
    if (calls.size < callsMax) calls.set(JSON.stringify(call), call);
    const { outcome, target } = call.attempt ?? {};
    if (outcome === 'connected' && target !== undefined) reached.add(target.pod.uid);
  };
  const isLocal = client === undefined && network.nodes.every(({ internalIp }) => internalIp !== url.host);
  const isThroughLoopback = isLocal && !tools.loadBalancers.isInPool(url.host);
  const local = isThroughLoopback ? tools.localPort?.(url.port) : undefined;
  let address: string | undefined;
  const isOwn = ({ sourceIp, ip, port, servicePortName }: Flow): boolean =>
    client === undefined
      ? network.ownerOf(sourceIp)?.pod === undefined && (servicePortName !== undefined || ip === address)
      : sourceIp === client.network.ip && ip === address && port === url.port;
  const noteFlow = (flow: Flow): void => {
    const pod = network.ownerOf(flow.sourceIp)?.pod;
    if (pod !== undefined && reached.has(pod.uid)) note({ pod: identityOf(pod), attempt: attemptOf(flow, network) });
    if (calls.size > 0 || local !== undefined || !isOwn(flow)) return;
    note({ ...(client && { pod: client.pod }), attempt: attemptOf(flow, network) });
    // The client of a dropped packet would wait for minutes.
    if (flow.outcome !== 'connected') stopped.resolve({ error: 'NoConnection' });
  };
  const send = async (): Promise<Answer> => {
    [address] = client === undefined ? [url.host] : await client.network.lookup(url.host);
    if (address === undefined || store.isDisposed) return { error: 'NoConnection' };
    const connection = await (client?.network.connect(address, url.port) ??
      (local ? dialLocalPort(local, network, note) : dialFromOutside(url, network, tools)));
    const close = (): void => {
      connection.reader.cancel();
      connection.writer.end();
    };
    if (store.isDisposed) close();
    else store.add(toDisposable(close));
    return url.scheme === 'tcp' || store.isDisposed ? {} : get(url, connection, tools);
  };
  store.add(network.onFlow(noteFlow));
  store.add(
    network.onPodCall((call) => {
      if (!reached.has(call.pod.uid)) return;
      if (call.type === 'unknownName') note({ pod: identityOf(call.pod), lookup: { name: call.name } });
      if (call.type === 'errorResponse') note({ pod: identityOf(call.pod), response: call.response });
    }),
  );
  store.add(tools.clock.schedule(timeoutMs, () => stopped.resolve({ error: 'Timeout' })));
  const answer = await Promise.race([send().catch((): Answer => ({ error: 'NoConnection' })), stopped.promise]);
  store.dispose();
  if (client !== undefined && address === undefined) note({ pod: client.pod, lookup: { name: url.host } });
  const portProblem = isThroughLoopback
    ? ((await network.computerPorts.findProblem(url.port)) ?? local?.portProblem)
    : undefined;
  const result = { ...answer, ...(portProblem && { portProblem }) };
  if (local?.container === undefined) return { calls: [...calls.values()], ...result };
  await tools.clock.sleep(reportWaitMs);
  return { calls: [], container: local.container, ...result };
}

/** A port-forward sends no packet through the network, so its call is noted here. */
async function dialLocalPort(
  { pod, port, dial }: LocalPort,
  network: Network,
  note: (call: ObservedCall) => void,
): Promise<ByteDuplex> {
  if (pod === undefined) return dial();
  const { name, namespace = '' } = pod.metadata;
  const uid = uidOnNode(pod);
  const sockets =
    network
      .node(pod.spec.nodeName ?? '')
      ?.podNetworkOf(uid)
      ?.sockets() ?? [];
  const openPorts = sockets.flatMap(({ protocol, local, remote }) =>
    protocol === 'TCP' && !remote ? Number(local.split(':').at(-1)) : [],
  );
  const outcome = openPorts.includes(port) ? 'connected' : 'refused';
  const target = { pod: { namespace, name, uid }, port, openPorts };
  note({ attempt: { address: '127.0.0.1', port, protocol: 'TCP', outcome, target } });
  return dial();
}

function dialFromOutside(
  { host, port }: RequestUrl,
  network: Network,
  { loadBalancers }: RequestTools,
): Promise<ByteDuplex> {
  const node = network.nodes.find(({ internalIp }) => internalIp === host);
  if (node !== undefined)
    return (node.servesPort(port) ? undefined : dialInstalledIngress(network, port)) ?? network.dialNode(node, port);
  if (loadBalancers.isInPool(host)) return loadBalancers.dialPoolAddress(embeddedIpv4(host), port);
  // The host of an Ingress is taken to lead to its controller, wherever that has its address.
  const isLoopback = /(?:^|\.)localhost$|^127\./.test(host);
  return (
    loadBalancers.dial(port) ??
    (isLoopback ? undefined : dialInstalledIngress(network, port)) ??
    network.dialNodePort(port)
  );
}

async function get(url: RequestUrl, plain: ByteDuplex, { tls }: RequestTools): Promise<Answer> {
  const { scheme, host, port, authority, path, query } = url;
  const headers = [
    { name: 'Host', value: authority },
    { name: 'User-Agent', value: traceUserAgent },
  ];
  try {
    const connection = scheme === 'https' ? await tls.connect(plain, { serverName: host }) : plain;
    const { statusCode, location } = await httpGet(connection, { host, port, path: path + query, headers });
    return {
      status: statusCode,
      ...(location && { location: shortText(location.replace(/[?#].*/s, ''), locationLengthMax) }),
    };
  } catch (error) {
    return { error: error instanceof TlsError ? 'NotTLS' : 'NotHTTP' };
  }
}
