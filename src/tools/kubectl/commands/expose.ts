import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { command } from '../command-line/command.ts';
import { type FlagValues, readBy, text } from '../../shared/index.ts';
import { parseInteger } from '../command-line/go-numbers.ts';
import { fileFlags } from '../command-line/object-flags.ts';
import { overrideFlags } from '../command-line/override-flags.ts';
import { readLabels } from '../command-line/pairs.ts';
import { type NewFields, sendFlags } from '../resources/send-typed.ts';
import { groupKind } from '../server/mapping.ts';

const exposeFlags = {
  ...fileFlags,
  ...sendFlags('expose'),
  ...overrideFlags,
  'cluster-ip': text('The service’s address; None: it has no address'),
  'external-ip': text('An address outside of the cluster that also leads to it'),
  labels: text('Labels of the service, as key=value, separated by commas', { short: 'l' }),
  'load-balancer-ip': text('The load balancer’s address'),
  name: text('The service’s name; by default the object’s name'),
  port: text('The service’s port; by default the object’s ports'),
  protocol: text('TCP, UDP or SCTP'),
  selector: text('The labels of the service’s pods; by default the object’s selector'),
  'session-affinity': text('ClientIP: one client always reaches the same pod'),
  'target-port': text('The pods’ port, by number or name'),
  type: text('ClusterIP, NodePort, LoadBalancer or ExternalName'),
  ...readBy({ serviceFor }),
};

interface Port {
  readonly port?: number;
  readonly containerPort?: number;
  readonly protocol?: string;
}

/** The fields that `expose` reads of Services, pods and controllers. */
type Exposable = KubernetesObject & {
  readonly spec: {
    readonly selector?: { readonly matchLabels?: Labels; readonly matchExpressions?: readonly object[] } & Labels;
    readonly ports?: readonly Port[];
    readonly containers?: readonly { readonly ports?: readonly Port[] }[];
    readonly template?: { readonly spec: { readonly containers: readonly { readonly ports?: readonly Port[] }[] } };
  };
};
type Labels = Readonly<Record<string, unknown>>;

export const expose = command({
  name: 'expose',
  summary: 'Make a service for the pods of a deployment, a replication controller, a pod or a service',
  usage:
    '(-f FILENAME | TYPE NAME) [--port=port] [--protocol=TCP|UDP|SCTP] [--target-port=number-or-name] [--name=name] [--external-ip=external-ip-of-service] [--type=type]',
  completes: { types: ['pods', 'services', 'replicationcontrollers', 'deployments', 'replicasets'] },
  examples: [
    [
      'Port 80 of the service web leads to port 8080 of the pods',
      'kubectl expose deployment web --port=80 --target-port=8080',
    ],
    ['Reach a pod from outside of the cluster', 'kubectl expose pod web --port=80 --type=NodePort --name=outside'],
    ['With an address for everybody', 'kubectl expose deployment web --port=80 --type=LoadBalancer'],
    ['For UDP', 'kubectl expose deployment web --port=53 --protocol=UDP --name=names'],
    ['Headless: DNS answers with the pods’ addresses', 'kubectl expose deployment web --port=80 --cluster-ip=None'],
    ['See the manifest and create nothing', 'kubectl expose deployment web --port=80 --dry-run=client -o yaml'],
  ],
  flags: exposeFlags,
  async run(call, { readDryRun, resultPrinter, selectByFlags, override, serviceFor, sendByFlags }) {
    const { kubectl } = call;
    const dryRun = readDryRun(kubectl);
    const print = await resultPrinter(kubectl, { dryRun, keepsOrder: true });
    const targets = await selectByFlags(call, { labelSelector: '', isTyped: true }); // --selector is for the service
    await targets.visit(async ({ object, mapping, name }) => {
      if (!/^(Pod|Service|ReplicationController)$|^(Deployment|ReplicaSet)\.apps$/.test(groupKind(mapping)))
        throw new Error(`cannot expose a ${groupKind(mapping)}`);
      const service = override(serviceFor(object as Exposable, name.slice(0, 63)));
      await print(await sendByFlags(call, service, dryRun), 'exposed');
    });
  },
});

type ExposeValues = FlagValues<typeof exposeFlags>;

function serviceFor(
  {
    'session-affinity': affinity,
    'target-port': target,
    name: givenName,
    'cluster-ip': clusterIp,
    selector: givenSelector,
    port: givenPorts,
    labels: givenLabels,
    protocol: givenProtocol,
    type,
    'external-ip': externalIp,
    'load-balancer-ip': loadBalancerIp,
  }: ExposeValues,
  object: Exposable,
  defaultName: string,
): NewFields {
  if (givenName === '' && defaultName === '') throw new Error('name must be specified');
  const isHeadless = clusterIp === 'None';
  const selector = givenSelector === '' ? selectorOf(object) : readLabels(givenSelector);
  const known = portsOf(object);
  const numbers = givenPorts === '' ? [...known.keys()] : givenPorts.split(',');
  if (numbers.length === 0 && !isHeadless) throw new Error("couldn't find port via --port flag or introspection");
  const labels = givenLabels === '' ? object.metadata.labels : readLabels(givenLabels);
  if (!['', 'None', 'ClientIP'].includes(affinity)) throw new Error(`unknown session affinity: ${affinity}`);
  const ports = numbers.flatMap((text, index) => {
    const port = parseInteger(text, 'int');
    const protocols = givenProtocol === '' ? (known.get(text) ?? ['TCP']) : [givenProtocol];
    const name = numbers.length > 1 ? `port-${index + 1}` : undefined;
    return protocols.map((protocol) => ({
      name: protocols.length > 1 ? `port-${index + 1}-${protocol.toLowerCase()}` : name,
      protocol,
      port,
      targetPort: target === '' ? port : /^\d+$/.test(target) ? parseInteger(target, 'int') : target,
    }));
  });
  const optional = (field: string, value: unknown) => (value === '' ? {} : { [field]: value });
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: givenName || defaultName, ...(labels === undefined ? {} : { labels }) },
    spec: {
      ...(ports.length === 0 ? {} : { ports }),
      selector,
      ...optional('clusterIP', clusterIp),
      ...optional('type', type),
      ...(externalIp === '' ? {} : { externalIPs: [externalIp] }),
      ...optional('sessionAffinity', affinity),
      ...(type === 'LoadBalancer' ? optional('loadBalancerIP', loadBalancerIp) : {}),
    },
  };
}

/** Kubernetes: polymorphichelpers.MapBasedSelectorForObject. */
function selectorOf({ kind = '', metadata, spec }: Exposable): Labels {
  const fail = (message: string) =>
    new Error(`couldn't retrieve selectors via --selector flag or introspection: ${message}`);
  const isEmpty = (labels: Labels | undefined) => labels === undefined || Object.keys(labels).length === 0;
  if (kind === 'Pod') {
    if (isEmpty(metadata.labels)) throw fail('the pod has no labels and cannot be exposed');
    return metadata.labels as Labels;
  }
  if (kind === 'Service' && spec.selector === undefined) throw fail('the service has no pod selector set');
  if (kind === 'Service' || kind === 'ReplicationController') return spec.selector ?? {};
  if (isEmpty(spec.selector?.matchLabels))
    throw fail(`invalid ${kind.toLowerCase()}: no selectors, therefore cannot be exposed`);
  if ((spec.selector?.matchExpressions?.length ?? 0) > 0)
    throw fail('couldn’t convert expressions to map-based selector format');
  return spec.selector?.matchLabels as Labels;
}

/** Ports with their protocols, in order. */
function portsOf({ spec }: Exposable): ReadonlyMap<string, readonly string[]> {
  const containers = spec.template?.spec.containers ?? spec.containers ?? [];
  const found = new Map<string, string[]>();
  for (const { port, containerPort = port, protocol = 'TCP' } of [
    ...(spec.ports ?? []),
    ...containers.flatMap(({ ports = [] }) => ports),
  ])
    found.set(String(containerPort), [...(found.get(String(containerPort)) ?? []), protocol]);
  return found;
}
