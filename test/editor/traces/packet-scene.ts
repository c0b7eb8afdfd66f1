import { parse } from 'yaml';
import {
  type KubernetesObject,
  type PacketTrace,
  type ResourceRef,
  resourceRefs,
} from '../../../src/kubernetes/api/index.ts';
import { type Client, createClient } from '../../../src/kubernetes/client/index.ts';
import { askForPacket } from '../../../src/editor/extension/views/why/graph-packet.ts';
import { type SimulatedLab, bootSimulatedLab } from '../../support/simulated-lab.ts';

/** Pods on three nodes, a Service, and a policy that lets only `customer` in. */
export interface PacketScene extends SimulatedLab {
  readonly client: Client;
  ask(spec: PacketTrace['spec']): Promise<PacketTrace>;
}

const pod = (name: string, node: number) =>
  `{kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {nodeName: node-${node}, containers: [{name: main, image: nginx}]}}`;
const service = (name: string, more: string) =>
  `{kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ${more}}}`;
const manifests = [
  pod('customer', 1),
  pod('stranger', 3),
  pod('web', 2),
  pod('cache', 1),
  service('web', 'clusterIP: 10.96.0.50, ports: [{port: 8080, targetPort: 80}]'),
  service('cache', 'type: NodePort, ports: [{port: 80, nodePort: 30080}]'),
  service('empty', 'ports: [{port: 80}]'),
  '{kind: NetworkPolicy, metadata: {name: customers-only}, spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: customer}}}]}]}}',
];

/** Starts the scene in virtual time. */
export async function startPacketScene(): Promise<PacketScene> {
  const small = await bootSimulatedLab({ nodes: 3 });
  const client = createClient({ ...small.cluster.adminTransport, request: (request) => small.send(request) });
  await small.world.clock.advance(2000);
  for (const text of manifests) {
    const { kind, metadata, spec } = parse(text) as { kind: 'Pod'; metadata: object; spec: object };
    const ref: ResourceRef<KubernetesObject> = resourceRefs[kind];
    const apiVersion = ref.group === '' ? 'v1' : `${ref.group}/v1`;
    const object = { apiVersion, kind, metadata: { ...metadata, namespace: 'default' }, spec };
    await client.resource(ref).create(object);
  }
  await small.world.clock.advance(20_000);
  return { ...small, client, ask: (spec) => askForPacket(client, spec) };
}
