import { type ComponentHealth, componentStatusOf } from '../../../../kubernetes/api/index.ts';
import type { ComputedResource } from './computed.ts';

/** Returns the health of each component by name: etcd-0, scheduler, controller-manager. */
export type AskComponents = () => ReadonlyMap<string, ComponentHealth>;

/** GET and LIST of componentstatuses. Each request asks all components. Kubernetes: registry/core/componentstatus. */
export function componentStatusesOf(ask: AskComponents): ComputedResource {
  return {
    revision: 0,
    get(name) {
      const health = ask().get(name);
      return health === undefined ? undefined : componentStatusOf(name, health);
    },
    list: () => [...ask()].map(([name, health]) => componentStatusOf(name, health)),
  };
}

/** Adds the health of a store with one member, with the text of upstream's probe, unless the members are listed. */
export function withEtcd(
  others: ReadonlyMap<string, ComponentHealth>,
  failure: string | undefined,
): ReadonlyMap<string, ComponentHealth> {
  if ([...others.keys()].some((name) => name.startsWith('etcd-'))) return others;
  return new Map([['etcd-0', { healthy: failure === undefined, message: failure ?? 'ok' }], ...others]);
}
