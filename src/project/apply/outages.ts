import { addTo, fieldsOf, jsonEqual, objectsOf } from '../../base/index.ts';
import {
  type AccessReport,
  controllerOf,
  type Deployment,
  isPodReady,
  type Labels,
  type Pod,
  refKey,
  resourceRefs,
  selectorOf,
  selectorOfMap,
  type Service,
  type ServicePort,
} from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { portNumberIn } from '../../why/index.ts';
import type { Outage, PlanOptions, Step } from './plan.ts';
import { workloadKinds } from './remedies.ts';
import { type ApplyCluster, readUnseen } from './send/apply-cluster.ts';
import { podTemplateOf } from './send/built-images.ts';

/** What a Service sees of a pod, or of the pods of a template. */
interface Backend {
  readonly labels: Labels;
  readonly portNames: readonly unknown[];
}

/** An object of the set, before and after the apply. `after` may be a manifest that no server has seen. */
interface Change {
  readonly kind: string;
  readonly name: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** Where a Service sends its requests. */
interface Route {
  readonly selector: Labels;
  readonly portNames: readonly string[];
  /** The target of each TCP port. */
  readonly targets: ReadonlyMap<unknown, number | string>;
}

/** With more pods than this behind one Service, the rest is not looked at. */
const podsMax = 500;

/** Finds the Services that have ready pods now, and will have none once these steps are written and rolled out. */
export async function findOutages(
  cluster: ApplyCluster,
  steps: readonly Step[],
  options: PlanOptions,
): Promise<readonly Outage[]> {
  const byNamespace = new Map<string, Change[]>();
  for (const step of new Map(steps.map((each) => [refKey(each.ref), each])).values())
    if (step.ref.namespace !== undefined) addTo(byNamespace, step.ref.namespace, changeOf(step));

  const outages: Outage[] = [];
  for (const [namespace, changes] of byNamespace) {
    const risky = changes.filter(mayCutOff);
    if (risky.length === 0) continue;
    for (const service of (await list<Service>(cluster, 'Service', namespace)) ?? []) {
      const outage = isTouched(service, risky) ? await findOutage(cluster, service, changes, options) : undefined;
      if (outage !== undefined) outages.push(outage);
    }
  }
  return outages;
}

function changeOf(step: Step): Change {
  const { kind, name } = step.ref;
  if (step.type === 'accepted') return { kind, name, before: step.sent.before, after: step.sent.object };
  const isRecreated = step.type === 'refused' && step.remedy?.type === 'recreate';
  return { kind, name, before: isRecreated ? step.remedy.recreation.original : undefined, after: step.item.body };
}

function mayCutOff({ kind, before, after }: Change): boolean {
  if (before === undefined) return false;
  if (kind === 'Service') return !jsonEqual(fieldsOf(before, 'spec'), fieldsOf(after, 'spec'));
  return (kind === 'Pod' || workloadKinds.has(kind)) && !jsonEqual(backendsOf(before), backendsOf(after));
}

function isTouched(service: Service, risky: readonly Change[]): boolean {
  return risky.some(({ kind, name, before }) =>
    kind === 'Service' ? name === service.metadata.name : backendsOf(before).some((each) => selects(service, each)),
  );
}

async function findOutage(
  cluster: ApplyCluster,
  live: Service,
  all: readonly Change[],
  options: PlanOptions,
): Promise<Outage | undefined> {
  const { name, namespace = '' } = live.metadata;
  const next = all.find((change) => change.kind === 'Service' && change.name === name)?.after ?? live;
  const [before, after] = [routeOf(live), routeOf(next)];
  // Without a selector, somebody else writes its endpoints.
  if (before === undefined || after === undefined) return undefined;
  const podsOf = (selector: Labels) => list<Pod>(cluster, 'Pod', namespace, selectorOfMap(selector).toString());
  const old = await podsOf(before.selector);
  const ready = (old ?? []).filter((pod) => isRunning(pod) && isPodReady(pod)).flatMap(backendsOf);
  if (ready.length === 0) return undefined;

  const selected = jsonEqual(before.selector, after.selector) ? old : await podsOf(after.selector);
  if (selected === undefined) return undefined;
  const staying = selected.filter((pod) => isRunning(pod) && !all.some((change) => replaces(change, pod)));
  const backends = [...staying, ...all.map((change) => change.after)]
    .flatMap(backendsOf)
    .filter((backend) => selects(next, backend));
  const service = { apiVersion: 'v1', kind: 'Service', namespace, name };
  if (backends.length === 0) return { service };

  const lacks = (pods: readonly Backend[], port: string): boolean => !pods.some((pod) => pod.portNames.includes(port));
  const wasBroken = (port: string): boolean => before.portNames.includes(port) && lacks(ready, port);
  const portName = after.portNames.find((port) => lacks(backends, port) && !wasBroken(port));
  if (portName !== undefined) return { service, portName };

  // New pods may listen elsewhere, so only those that stay are evidence.
  const [pod] = staying.length === backends.length ? staying.filter(isPodReady) : [];
  const move = pod && (await findBrokenMove(pod, before, after, options));
  return move && { service, move };
}

/** A port of the Service whose target changes from one that the pod listens on to a number that it doesn't. */
async function findBrokenMove(pod: Pod, before: Route, after: Route, options: PlanOptions): Promise<Outage['move']> {
  const { containers } = pod.spec;
  const moves = [...after.targets].flatMap(([port, to]) => {
    const old = before.targets.get(port);
    const [from] = old === undefined ? [] : containers.flatMap((container) => portNumberIn(container, old) ?? []);
    return typeof to === 'number' && from !== undefined && from !== to ? { from, to } : [];
  });
  if (moves.length === 0) return undefined;
  const open =
    (await options.readOpenPorts?.(
      pod,
      moves.flatMap(({ from, to }) => [from, to]),
    )) ?? containers.flatMap(({ ports = [] }) => ports.map(({ containerPort }) => containerPort));
  return moves.find(({ from, to }) => open.includes(from) && !open.includes(to));
}

/** The ports on which all pods of this pod's controller listen in the lab. Undefined if it has no record of them. */
export async function readLabOpenPorts(cluster: ApplyCluster, pod: Pod): Promise<readonly number[] | undefined> {
  const name = (controllerOf(pod) ?? pod.metadata).uid;
  const report = await unlessGone(readUnseen<AccessReport>(cluster, resourceRefs.AccessReport, { name }));
  return report?.spec.openPorts;
}

/** Undefined if a Service selects no pods. */
function routeOf(service: unknown): Route | undefined {
  const spec = fieldsOf(service, 'spec');
  const selector = fieldsOf(spec, 'selector') as Labels;
  if (Object.keys(selector ?? {}).length === 0 || spec['type'] === 'ExternalName') return undefined;
  const ports = objectsOf(spec['ports']) as readonly Partial<ServicePort>[];
  const overTcp = ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP');
  return {
    selector,
    portNames: ports.map(({ targetPort }) => targetPort).filter((target) => typeof target === 'string'),
    targets: new Map(overTcp.map(({ port = 0, targetPort }) => [port, targetPort || port])),
  };
}

function selects(service: unknown, { labels }: Backend): boolean {
  const route = routeOf(service);
  return route !== undefined && selectorOfMap(route.selector).matches(labels);
}

/** Empty for an object that has no pods. */
function backendsOf(object: unknown): readonly Backend[] {
  const template = podTemplateOf(object);
  const { containers, initContainers } = fieldsOf(template, 'spec');
  if (containers === undefined || fieldsOf(object, 'spec')['replicas'] === 0) return [];
  const ports = [...objectsOf(containers), ...objectsOf(initContainers)].flatMap((each) => objectsOf(each['ports']));
  const portNames = ports.flatMap(({ name }) => name ?? []);
  return [{ labels: fieldsOf(template, 'metadata', 'labels') as Labels, portNames }];
}

/** True if the change takes the place of a live pod. */
function replaces({ kind, name, before }: Change, { metadata }: Pod): boolean {
  if (kind === 'Pod') return name === metadata.name;
  if (before === undefined || !workloadKinds.has(kind)) return false;
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  // A Deployment names each ReplicaSet after itself and the hash of the template.
  const ownerName = kind === 'Deployment' ? `${name}-${metadata.labels?.['pod-template-hash']}` : name;
  return owner?.name === ownerName && selectorOf((before as Deployment).spec.selector).matches(metadata.labels);
}

const isRunning = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';

/** Undefined if the user may not list them. The items of a list have no kind, so they get it. */
function list<T>(cluster: ApplyCluster, kind: 'Pod' | 'Service', namespace: string, labelSelector?: string) {
  const query = labelSelector === undefined ? {} : { labelSelector, limit: podsMax };
  return readUnseen<{ readonly items: readonly T[] }>(cluster, resourceRefs[kind], { namespace }, query).then(
    ({ items }): readonly T[] => items.map((item) => ({ ...item, kind })),
    () => undefined,
  );
}
