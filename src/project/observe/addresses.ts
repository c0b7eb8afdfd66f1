import type { AppAddress } from '../../formats/messages/index.ts';
import {
  gatewayResources,
  type HttpRoute,
  type Ingress,
  type KubernetesObject,
  resourceRefs,
  type Service,
} from '../../kubernetes/api/index.ts';
import { startDeadline } from '../../platform/index.ts';
import { mayServePages, outsideAddresses } from '../../why/index.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { RunItem } from '../plan/run-items.ts';
import { namespaceFlag } from '../run/commands.ts';
import { appliedObjectOf, type Run } from '../run/run.ts';
import { AppWatch } from './app-watch.ts';
import { parentsOf } from './route-parents.ts';

/** A new Ingress, route or load balancer gets its address a moment after its pods are ready. */
const addressMsMax = 10_000;
const localHost = /^([a-z0-9.-]+\.)?localhost$/;

/** Where the computer reaches the app. Without any such address, the Services that a port-forward reaches. */
export async function findAddresses(run: Run, { items, apply }: RunPlan): Promise<readonly AppAddress[]> {
  const entrances = run.cluster.publishesPorts ? items.filter(isEntrance) : [];
  const { signal, outdated = signal } = run;
  const stop = AbortSignal.any([signal, outdated]);
  const watch = new AppWatch(run);
  const deadline = startDeadline(run.cluster.clock, addressMsMax);
  const isNew = (item: RunItem): boolean => apply.steps.some((step) => step.item === item);
  try {
    for (;;) {
      const found = entrances.map((item) => ({ item, places: placesOf(item, watch) }));
      const isComing = found.some(({ item, places }) => places === undefined && (isNew(item) || !watch.hasSynced));
      if (!isComing || deadline.hasPassed || stop.aborted) {
        const addresses = found.flatMap(({ item, places = [] }) =>
          places.map((place) => ({ object: appliedObjectOf(item.ref), url: urlOf(place) })),
        );
        return addresses.length > 0 ? rootsFirst(addresses) : forwardedAddresses(run, items);
      }
      await watch.next(1000, stop);
    }
  } finally {
    deadline.dispose();
    watch.dispose();
  }
}

function isEntrance({ ref: { kind }, body, role }: RunItem): boolean {
  const type = (body as unknown as Partial<Service>).spec?.type;
  return (
    role === 'manifest' &&
    (kind === 'Ingress' ||
      kind === 'HTTPRoute' ||
      (kind === 'Service' && (type === 'NodePort' || type === 'LoadBalancer')))
  );
}

/** Undefined until a controller has served the object. */
function placesOf({ ref }: RunItem, watch: AppWatch): readonly string[] | undefined {
  if (ref.kind === 'HTTPRoute') {
    const route = named(watch.list(gatewayResources.routes, ref.namespace), ref.name);
    return route && placesOfRoute(route, watch);
  }
  const live = watch.find(ref) as Ingress | Service | undefined;
  const isServed =
    live?.status?.loadBalancer?.ingress?.length || (live as Service | undefined)?.spec?.type === 'NodePort';
  return live !== undefined && isServed ? outsideAddresses(live, ref.kind) : undefined;
}

function placesOfRoute(route: HttpRoute, watch: AppWatch): readonly string[] | undefined {
  const { spec } = route;
  const path = spec?.rules?.[0]?.matches?.[0]?.path;
  const start = path?.type === 'RegularExpression' ? '' : (path?.value ?? '');
  const places: string[] = [];
  const parents = parentsOf(route, (namespace) => ({
    gateways: watch.list(gatewayResources.gateways, namespace),
    services: watch.list(resourceRefs.Service, namespace),
  }));
  for (const { service, listeners } of parents) {
    if (!service?.status?.loadBalancer?.ingress?.length) return undefined;

    for (const listener of listeners) {
      const ports = (service.spec.ports ?? []).filter((each) => each.port === listener.port);
      const [, open] =
        outsideAddresses({ ...service, spec: { ...service.spec, ports } } as Service, 'Service')[0]?.split(
          'localhost:',
        ) ?? [];
      const hosts = (spec?.hostnames?.length ? spec.hostnames : [listener.hostname ?? 'localhost']).filter(
        (host) => open && localHost.test(host),
      );
      places.push(...hosts.map((host) => `${listener.protocol === 'HTTPS' ? 'https://' : ''}${host}:${open}${start}`));
    }
  }
  return places;
}

const named = <T extends KubernetesObject>(all: readonly T[], name: string): T | undefined =>
  all.find(({ metadata }) => metadata.name === name);

const urlOf = (place: string): string => new URL(place.startsWith('https://') ? place : `http://${place}`).href;

/** An app's home page comes before its /api. */
function rootsFirst(addresses: readonly (AppAddress & { readonly url: string })[]): readonly AppAddress[] {
  const hasPath = ({ url }: { readonly url: string }): number => Number(new URL(url).pathname !== '/');
  return addresses.toSorted((one, other) => hasPath(one) - hasPath(other));
}

/** Databases count only if there is nothing else. */
function forwardedAddresses({ cluster }: Run, items: readonly RunItem[]): readonly AppAddress[] {
  const all = items.flatMap(({ ref, body, role }) => {
    const { selector, ports = [] } = (body as unknown as Partial<Service>).spec ?? {};
    if (ref.kind !== 'Service' || role !== 'manifest' || selector === undefined) return [];
    const open = ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP').map(({ port }) => port);
    const port = open.find(mayServePages) ?? open[0];
    const flags = cluster.scope(['kubectl', ...namespaceFlag(ref.namespace)]).slice(1);
    return port === undefined ? [] : { object: appliedObjectOf(ref), port, flags };
  });
  const pages = all.filter(({ port }) => mayServePages(port));
  return pages.length > 0 ? pages : all;
}
