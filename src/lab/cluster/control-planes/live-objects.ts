import { type Disposable, toDisposable } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { ComputedResource } from '../../../control-plane/apiserver/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { ShownObjects } from '../../controllers/index.ts';
import type { ControlPlanes } from './control-planes.ts';

/** Watchers get changes at most this often. */
export const tellMs = 100;

interface LiveOptions<T> {
  /** The machine's clock. */
  readonly clock: Clock;
  /** The objects as they are now, in their order. They get their resourceVersions here. */
  readonly make: () => readonly T[];
  /** It is only observed while somebody watches. */
  readonly planes: ControlPlanes;
  /** While somebody watches, the objects are also made so often. */
  readonly pollMs?: number;
}

/** Objects that are made when somebody reads them, and again after changes of the control planes while somebody watches. */
export function liveObjects<T extends KubernetesObject>({ clock, make, planes, pollMs }: LiveOptions<T>) {
  const shown = new ShownObjects();
  let watchers = 0;
  let following: Disposable | undefined;
  let timer: Disposable | undefined;
  let poll: Disposable | undefined;
  const list = () => {
    timer?.dispose();
    timer = undefined;
    const objects = make();
    shown.set(objects.map((object) => ({ object })));
    return objects.map(({ metadata }) => shown.get(metadata.name) as T);
  };
  const keepPolling = () => {
    if (pollMs === undefined) return;
    poll = clock.schedule(pollMs, () => {
      keepPolling();
      list();
    });
  };
  return {
    get revision() {
      list();
      return shown.revision;
    },
    list,
    get: (name: string) => list().find(({ metadata }) => metadata.name === name),
    watch(listener): Disposable {
      list(); // the new watcher must not get older changes
      const watch = shown.watch(listener);
      if (watchers === 0) keepPolling();
      if (watchers++ === 0) following = planes.observe(() => (timer ??= clock.schedule(tellMs, list)));
      return toDisposable(() => {
        watch.dispose();
        if (--watchers > 0) return;
        following?.dispose();
        poll?.dispose();
        timer?.dispose();
        timer = undefined;
      });
    },
  } satisfies ComputedResource;
}

/** The start of an object of the lab's API. */
export function labObject(kind: string, name: string, creationTimestamp: string) {
  const metadata = { name, uid: `${kind.toLowerCase()}-${name}`, resourceVersion: '', creationTimestamp };
  return { apiVersion: 'lab.drydock.dev/v1alpha1', kind, metadata };
}
