import { closest } from '../../base/index.ts';
import type { App, AppSet, Workload } from './app.ts';
import type { IngressItem, ServiceItem, SliceItem } from './graph-item.ts';
import { type Policies, policiesOf } from './network-policies.ts';
import { UnionFind } from './union-find.ts';

/** What groupApps joins. */
export interface Parts {
  readonly workloads: readonly Workload[];
  readonly sets: readonly AppSet[];
  readonly services: readonly ServiceItem[];
  readonly ingresses: readonly IngressItem[];
  readonly policies: Policies;
  /** Only those of Services without a selector: they name their pods. */
  readonly slices: readonly SliceItem[];
  /** Finds the workload of a pod by namespace/name. */
  workloadOfPod(key: string): string | undefined;
}

/**
 * Joins workloads and Services to apps, in the order in which they were made. The time is linear in their number; pods
 * are not touched.
 */
export function groupApps(parts: Parts): readonly App[] {
  const groups = new UnionFind();
  const byLabel = indexByLabel(parts.workloads);
  for (const service of parts.services) for (const uid of selected(service, byLabel)) groups.join(service.uid, uid);
  const servicesByName = new Map(parts.services.map((service) => [`${service.namespace}/${service.name}`, service]));
  for (const { namespace, service: name, endpoints } of parts.slices) {
    const service = servicesByName.get(`${namespace}/${name}`);
    for (const [pod] of endpoints) {
      const uid = parts.workloadOfPod(`${namespace}/${pod}`);
      if (service !== undefined && uid !== undefined) groups.join(service.uid, uid);
    }
  }
  const drafts = new Map<string, Draft>();
  const draftOf = (uid: string): Draft => {
    const id = groups.find(uid);
    let draft = drafts.get(id);
    if (draft === undefined) drafts.set(id, (draft = { workloads: [], services: [], sets: [], hosts: [] }));
    return draft;
  };
  for (const workload of parts.workloads) draftOf(workload.uid).workloads.push(workload);
  for (const service of parts.services) draftOf(service.uid).services.push(service);
  for (const set of parts.sets) draftOf(set.workload.uid).sets.push(set);
  for (const { namespace, routes } of parts.ingresses) {
    for (const [host, name, port] of routes) {
      const service = servicesByName.get(`${namespace}/${name}`);
      const hosts = service === undefined || !hasPort(service, port) ? undefined : draftOf(service.uid).hosts;
      if (hosts?.includes(host) === false) hosts.push(host);
    }
  }
  return inOrder([...drafts.values()].map((draft) => finish(draft, parts.policies)));
}

interface Draft {
  readonly workloads: Workload[];
  readonly services: ServiceItem[];
  readonly sets: AppSet[];
  readonly hosts: string[];
}

/** A Service without ports leads out of the cluster, with any port. */
const hasPort = ({ ports, portNames = [] }: ServiceItem, port: number | string | undefined): boolean =>
  port === undefined || ports === '' || [...ports.split(', '), ...portNames].includes(String(port));

const labelKey = (namespace: string, key: string, value: string) => `${namespace}\n${key}=${value}`;

function indexByLabel(workloads: readonly Workload[]): ReadonlyMap<string, readonly Workload[]> {
  const index = new Map<string, Workload[]>();
  for (const workload of workloads) {
    for (const [key, value] of Object.entries(workload.labels)) {
      const id = labelKey(workload.namespace, key, value);
      const list = index.get(id);
      if (list === undefined) index.set(id, [workload]);
      else list.push(workload);
    }
  }
  return index;
}

/** The workloads whose pods a Service selects. Looks only at those that have the selector's rarest label. */
function selected(
  { selector, namespace = '' }: ServiceItem,
  byLabel: ReadonlyMap<string, readonly Workload[]>,
): readonly string[] {
  if (selector === undefined) return [];
  const wanted = Object.entries(selector);
  const lists = wanted.map(([key, value]) => byLabel.get(labelKey(namespace, key, value)) ?? []);
  const shortest = lists.reduce((best, list) => (list.length < best.length ? list : best));
  return shortest.filter(({ labels }) => wanted.every(([key, value]) => labels[key] === value)).map(({ uid }) => uid);
}

function finish({ workloads, services, sets, hosts }: Draft, policies: Policies): App {
  workloads.sort(byAge);
  services.sort(byAge);
  sets.sort((a, b) => byAge(a.workload, b.workload) || b.revision - a.revision);
  const [first] = workloads;
  const [service] = services;
  // Several workloads behind one Service are known by the Service's name.
  const main = workloads.length === 1 || service === undefined ? first : service;
  const { name = '', namespace = '', kind = '' } = main ?? {};
  const kinds = new Set(workloads.map((workload) => workload.kind));
  const wanted = workloads.map((workload) => workload.wanted);
  return {
    id: `${kind}/${namespace}/${name}`,
    name,
    namespace,
    kind: kinds.size === 1 ? (first?.kind ?? '') : '',
    createdAt: first?.createdAt ?? service?.createdAt ?? '',
    wanted:
      wanted.length === 0 || wanted.includes(undefined) ? undefined : wanted.reduce<number>((a, b) => a + (b ?? 0), 0),
    partOf: workloads.find(({ partOf }) => partOf !== undefined)?.partOf,
    workloads,
    sets,
    services,
    hosts,
    policies: [...new Set(workloads.flatMap((workload) => policiesOf(policies, workload)))],
  };
}

/**
 * Sorts apps by namespace and age. Parts of one whole stand together, and a Service without pods stands below the app
 * that it probably means.
 */
function inOrder(apps: App[]): readonly App[] {
  apps.sort(byAge);
  const wholes = new Map<string, string>();
  for (const { namespace, partOf, createdAt } of apps) {
    const key = `${namespace}/${partOf}`;
    if (partOf !== undefined && !wholes.has(key)) wholes.set(key, createdAt);
  }
  const since = (app: App) => wholes.get(`${app.namespace}/${app.partOf}`) ?? app.createdAt;
  const full = apps.filter(({ workloads }) => workloads.length > 0);
  full.sort(
    (a, b) =>
      compare(a.namespace, b.namespace) ||
      compare(since(a), since(b)) ||
      compare(a.partOf ?? '', b.partOf ?? '') ||
      byAge(a, b),
  );
  for (const lonely of apps) {
    if (lonely.workloads.length > 0) continue;
    const at = nearest(lonely, full);
    full.splice(at + 1, 0, lonely);
  }
  return full;
}

/** The position of the app whose label or name is most like what a Service looks for; else the last of its namespace. */
function nearest({ namespace, name, services }: App, apps: readonly App[]): number {
  const names = new Map<string, number>();
  let last = -1;
  apps.forEach((app, index) => {
    if (compare(app.namespace, namespace) <= 0) last = index;
    if (app.namespace !== namespace) return;
    for (const { labels } of app.workloads) for (const value of Object.values(labels)) names.set(value, index);
    names.set(app.name, index);
  });
  for (const wanted of [...Object.values(services[0]?.selector ?? {}), name]) {
    const found = closest(wanted, names.keys());
    if (found !== undefined) return names.get(found) ?? last;
  }
  return last;
}

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const byAge = (
  a: { readonly createdAt: string; readonly name: string },
  b: { readonly createdAt: string; readonly name: string },
): number => compare(a.createdAt, b.createdAt) || compare(a.name, b.name);
