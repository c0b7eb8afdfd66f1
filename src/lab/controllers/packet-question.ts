import {
  invalid,
  newInvalidError,
  type PacketEnd,
  type PacketTrace,
  parseRequestUrl,
  pods,
  type RequestUrl,
  services,
  uidOnNode,
} from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import type { Network, Packet, PacketRecord } from '../../nodes/network/index.ts';
import type { RequestTools } from './try-request.ts';

interface Found {
  readonly end: PacketEnd & { readonly address: string };
  readonly ports: readonly { readonly port: number; readonly protocol?: string }[];
}

/** Follows the packet that a new PacketTrace asks about. Rejects with NotFound or Invalid if an end has no address. */
export async function askAbout(
  { metadata, spec }: PacketTrace,
  client: Client,
  network: Network,
): Promise<{ readonly to: PacketEnd; readonly record: PacketRecord }> {
  const refuse = (field: string, value: unknown, detail: string): never => {
    throw newInvalidError('lab.drydock.dev', 'PacketTrace', metadata.name ?? '', [invalid(field, value, detail)]);
  };
  const find = async (
    path: string,
    { service, pod, node, address = '' }: PacketEnd,
    namespace: string,
  ): Promise<Found> => {
    if (service) {
      const { ports = [], clusterIP = 'None' } = (await client.resource(services).get({ namespace, name: service }))
        .spec;
      // The name of a headless Service leads straight to a pod.
      const { answers } = network.query(`${service}.${namespace}.svc.${network.clusterDomain}`, 'A');
      const ip = clusterIP !== 'None' ? clusterIP : answers.find((answer) => answer.type === 'A')?.address;
      return {
        end: { service, namespace, address: ip ?? refuse(`${path}.service`, service, 'the DNS has no address for it') },
        ports,
      };
    }
    if (pod) {
      const found = await client.resource(pods).get({ namespace, name: pod });
      const ip = found.status?.podIP ?? '';
      const owner = network.ownerOf(ip);
      if (owner === undefined || (owner.pod !== undefined && owner.pod.name !== pod))
        refuse(`${path}.pod`, pod, 'it does not run, so it has no address');
      const ports = found.spec.containers.flatMap((container) => container.ports ?? []);
      const declared = ports.map((one) => ({ ...one, port: one.containerPort }));
      const open = network.openPortsOf(ip).map((port) => ({ port, protocol: 'TCP' }));
      return { end: { pod, namespace, address: ip }, ports: [...declared, ...open] };
    }
    if (!node) return { end: { address }, ports: [] };
    const ip = network.node(node)?.internalIp ?? refuse(`${path}.node`, node, 'no such node runs');
    return { end: { node, address: ip }, ports: [] };
  };

  const namespace = spec.from.namespace || 'default';
  const from = await find('spec.from', spec.from, namespace);
  const to = await find('spec.to', spec.to, spec.to.namespace || namespace);
  const known = to.ports.find(
    ({ port, protocol }) => (spec.port ?? port) === port && (spec.protocol ?? protocol) === protocol,
  );
  const protocol = (spec.protocol ?? (known?.protocol === 'UDP' ? 'UDP' : 'TCP')) as Packet['protocol']; // it is validated
  const port = protocol === 'ICMP' ? 0 : (spec.port ?? known?.port ?? 80);
  const record =
    network.tracePacket(from.end.address, protocol, to.end.address, port) ??
    refuse('spec.from.address', from.end.address, 'from outside of the cluster, only a node or a pod can be reached');
  return { to: to.end, record };
}

const verdicts = {
  connected: 'Delivered',
  refused: 'Refused',
  dropped: 'Dropped',
  unreachable: 'Unreachable',
} as const;

/** Sends the request of a new PacketTrace with a URL. Rejects with NotFound or Invalid if its pod does not run. */
export async function askAboutUrl(
  { metadata, spec }: PacketTrace,
  client: Client,
  network: Network,
  tools: RequestTools,
): Promise<NonNullable<PacketTrace['status']>> {
  const loading = import('./try-request.ts');
  tools.clock.holdFor?.(loading);
  const { tryRequest } = await loading;
  const [name, namespace] = [spec.from.pod, spec.from.namespace || 'default'];
  const pod = name ? await client.resource(pods).get({ namespace, name }) : undefined;
  const uid = pod === undefined ? '' : uidOnNode(pod);
  const podNetwork = network.node(pod?.spec.nodeName ?? '')?.podNetworkOf(uid);
  if (name && podNetwork === undefined)
    throw newInvalidError('lab.drydock.dev', 'PacketTrace', metadata.name ?? '', [
      invalid('spec.from.pod', name, 'it does not run, so it has no address'),
    ]);
  const url = parseRequestUrl(spec.url ?? '') as RequestUrl; // it is validated
  const sender = name && podNetwork ? { pod: { namespace, name, uid }, network: podNetwork } : undefined;
  const request = await tryRequest(url, sender, network, tools);
  const { outcome = 'unreachable', target } = request.calls[0]?.attempt ?? {};
  const destination = target === undefined ? {} : { pod: target.pod.name, namespace: target.pod.namespace };
  return { sent: true, verdict: verdicts[outcome], destination, hops: [], request };
}
