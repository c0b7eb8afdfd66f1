import { statusSubresource } from '../define-resource.ts';
import { durationProblem, parseDuration } from '../../../formats/index.ts';
import { between } from '../field-checks.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { nameIsDnsSubdomain } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../printers/columns.ts';
import { int64, objectOf, text, time } from '../schema/open-api-parts.ts';
import { withSpec } from '../strategy-parts.ts';
import { defineLabResource, labStrategy } from './define-lab-resource.ts';

/** What can break. The description of the field spec.type says what happens. */
const faultTypes = [
  'NodeStopped',
  'ComponentStopped',
  'NetworkCut',
  'NetworkSlow',
  'CPUPressure',
  'MemoryPressure',
  'DiskPressure',
  'PIDPressure',
  'PodStuck',
  'PodMemory',
] as const;
export type FaultType = (typeof faultTypes)[number];

/** The components that can be stopped. The last two run on each node, so the fault must name a node. */
const stoppableComponents = ['kube-scheduler', 'kube-controller-manager', 'coredns', 'kubelet', 'kube-proxy'] as const;
export type StoppableComponent = (typeof stoppableComponents)[number];

/** Something that is broken on purpose, for as long as the object exists. */
export interface Fault extends KubernetesObject {
  readonly spec: {
    readonly type: FaultType;
    readonly node?: string;
    readonly peer?: string;
    readonly component?: StoppableComponent;
    readonly namespace?: string;
    readonly pod?: string;
    readonly latency?: string;
    readonly lossPercent?: number;
    readonly duration?: string;
  };
  readonly status?: {
    readonly phase: 'Active' | 'Ended' | 'Failed';
    readonly message?: string;
    readonly startTime?: string;
  };
}

type Field = 'node' | 'peer' | 'component' | 'namespace' | 'pod' | 'latency' | 'lossPercent';

/** Which fields each type needs, and which others it may have. All may have a duration. */
const fieldsOf: Readonly<Record<FaultType, { readonly needs: readonly Field[]; readonly mayHave?: readonly Field[] }>> =
  {
    NodeStopped: { needs: ['node'] },
    ComponentStopped: { needs: ['component'], mayHave: ['node'] },
    NetworkCut: { needs: ['node'], mayHave: ['peer'] },
    NetworkSlow: { needs: ['node'], mayHave: ['peer', 'latency', 'lossPercent'] },
    CPUPressure: { needs: ['node'] },
    MemoryPressure: { needs: ['node'] },
    DiskPressure: { needs: ['node'] },
    PIDPressure: { needs: ['node'] },
    PodStuck: { needs: ['pod'], mayHave: ['namespace'] },
    PodMemory: { needs: ['pod'], mayHave: ['namespace'] },
  };
const allFields: readonly Field[] = ['node', 'peer', 'component', 'namespace', 'pod', 'latency', 'lossPercent'];
const latencyMsMax = 60_000;

const schema = objectOf(
  'Fault breaks something in the cluster, so that you can see what Kubernetes does about it. Creating it starts the fault, and deleting it repairs the damage.',
  {
    spec: {
      description: 'What is broken. It cannot be changed.',
      type: 'object',
      required: ['type'],
      properties: {
        type: {
          ...text(),
          enum: faultTypes,
          description:
            'NodeStopped: the node loses its power. ComponentStopped: a component of Kubernetes does not run. NetworkCut: nothing gets through between two nodes, or between a node and the control plane. NetworkSlow: the same way is slow, or loses packets. CPUPressure: pods on the node that request no CPU answer late. MemoryPressure, DiskPressure, PIDPressure: the node runs out of memory, of disk space, or of process numbers. PodStuck: the pod accepts connections but does not answer. PodMemory: the pod fills its memory and is killed.',
        },
        node: text('Name of the node.'),
        peer: text('For NetworkCut and NetworkSlow: name of the other node. Default: the control plane.'),
        component: {
          ...text(),
          enum: stoppableComponents,
          description: 'For ComponentStopped: which component. kubelet and kube-proxy also need a node.',
        },
        namespace: text('Namespace of the pod. Default: default.'),
        pod: text('For PodStuck and PodMemory: name of the pod.'),
        latency: text('For NetworkSlow: how much longer each way takes, for example 200ms. At most 1m.'),
        lossPercent: int64(
          'For NetworkSlow with a peer: how many of 100 packets are lost, from 1 to 99. TCP sends them again, UDP and ping do not.',
        ),
        duration: text('When the fault ends by itself, for example 30s. Default: when it is deleted.'),
      },
    },
    status: objectOf('What has become of it. The lab writes it.', {
      phase: text('Active, Ended or Failed.'),
      message: text('What happens now, or why the fault has ended or failed.'),
      startTime: time('When the fault started.'),
    }),
  },
);

const strategy = labStrategy<Fault>({
  name: nameIsDnsSubdomain,
  validateSpec: ({ spec }) => validateSpec(spec),
  canChange: false,
});

/** Everything that is broken on purpose. */
export const faults = defineLabResource<Fault>({
  resource: 'faults',
  kind: 'Fault',
  openApi: schema,
  subresources: [statusSubresource('Fault')],
  columns: [
    nameColumn,
    column('Type', 'string', 'What is broken.', ({ spec }) => spec.type),
    column('Target', 'string', 'Where it is broken.', ({ spec }) => faultTarget(spec)),
    column('Phase', 'string', 'Active, Ended or Failed.', ({ status }) => status?.phase ?? 'Pending'),
    column('Duration', 'string', 'When it ends by itself.', ({ spec }) => spec.duration ?? '<none>'),
    ageColumn,
    wideColumn('Message', 'string', 'What happens now.', ({ status }) => status?.message ?? ''),
  ],
  strategy: { ...strategy, defaults: (fault) => withoutEmptyFields(withSpec(fault)) },
});

/** An empty text means that the field is not set, as in all of Kubernetes. */
function withoutEmptyFields(fault: Fault): Fault {
  const fields = Object.entries(fault.spec);
  if (fields.every(([, value]) => value !== '')) return fault;
  return { ...fault, spec: Object.fromEntries(fields.filter(([, value]) => value !== '')) as unknown as Fault['spec'] };
}

/** Names what a fault breaks, e.g. node-2 or kubelet on node-2. */
function faultTarget({ type, node = '', peer, component, namespace, pod }: Fault['spec']): string {
  switch (type) {
    case 'ComponentStopped':
      return node === '' ? String(component) : `${component} on ${node}`;
    case 'NetworkCut':
    case 'NetworkSlow':
      return `${node} - ${peer ?? 'control plane'}`;
    case 'PodStuck':
    case 'PodMemory':
      return `${namespace ?? 'default'}/${pod}`;
    default:
      return node;
  }
}

function validateSpec(spec: Fault['spec']): readonly FieldError[] {
  const { type, component, node, peer, latency, lossPercent, duration } = spec;
  if (type === undefined) return [required('spec.type')];
  if (!faultTypes.includes(type)) return [notSupported('spec.type', type, faultTypes)];
  const errors: FieldError[] = [];
  const { needs, mayHave = [] } = fieldsOf[type];
  for (const field of allFields) {
    const isSet = spec[field] !== undefined;
    if (needs.includes(field) && !isSet) errors.push(required(`spec.${field}`));
    if (isSet && !needs.includes(field) && !mayHave.includes(field))
      errors.push(forbidden(`spec.${field}`, `may not be set when \`type\` is '${type}'`));
  }
  if (component !== undefined && type === 'ComponentStopped') {
    const isOnEachNode = component === 'kubelet' || component === 'kube-proxy';
    if (!stoppableComponents.includes(component))
      errors.push(notSupported('spec.component', component, stoppableComponents));
    else if (isOnEachNode && node === undefined)
      errors.push(required('spec.node', `${component} runs on each node, so say on which one to stop it`));
    else if (!isOnEachNode && node !== undefined)
      errors.push(forbidden('spec.node', `${component} is part of the control plane, not of a node`));
  }
  if (peer !== undefined && peer === node) errors.push(invalid('spec.peer', peer, 'must be another node'));
  if (type === 'NetworkSlow' && latency === undefined && lossPercent === undefined)
    errors.push(required('spec.latency'));
  if (type === 'NetworkSlow' && lossPercent !== undefined) {
    if (peer === undefined) errors.push(required('spec.peer', 'packets can only be lost between two nodes'));
    between(1, 99)(lossPercent, 'spec.lossPercent', errors);
  }
  if (latency !== undefined) validateTime('spec.latency', latency, latencyMsMax, errors);
  if (duration !== undefined) validateTime('spec.duration', duration, Number.POSITIVE_INFINITY, errors);
  return errors;
}

/** Checks a duration like 200ms. A limit, if there is one, is a minute. */
export function validateTime(field: string, value: string, msMax: number, errors: FieldError[]): void {
  const ms = parseDuration(value);
  if (Number.isNaN(ms)) errors.push(invalid(field, value, durationProblem(value)));
  else if (ms <= 0) errors.push(invalid(field, value, 'must be greater than 0'));
  else if (ms > msMax) errors.push(invalid(field, value, 'must be less than or equal to 1m'));
}
