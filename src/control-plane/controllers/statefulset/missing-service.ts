import { ordinalRange, services, type StatefulSet, statefulSets } from '../../../kubernetes/api/index.ts';
import { type Disposable, serverText } from '../../../base/index.ts';
import { objectReference } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { Wiring } from '../shared/control-loop.ts';

/** The Service may be a later document of the same file. */
const quietMs = 5000;

/** Records one Warning on a set each time its Service has been missing for a while. Upstream has no such event. */
export function warnOfMissingServices(context: ControllerContext): Disposable {
  const { clock, informers, recorder } = context;
  const wiring = new Wiring(context);
  const setInformer = informers.informer(statefulSets);
  const serviceInformer = informers.informer(services);
  /** The timer of each set without its Service, by uid. It stays after it has run, so the warning is not repeated. */
  const warnings = new Map<string, Disposable>();

  wiring.add({ dispose: () => [...warnings.keys()].forEach(forget) });
  void serviceInformer.waitForSync().then(() => {
    if (wiring.isDisposed) return;
    wiring.onWrite(setInformer, look);
    wiring.on(setInformer, { onDelete: (set) => forget(set.metadata.uid) });
    wiring.onChange(serviceInformer, ({ metadata }) => {
      for (const set of setInformer.lister.listNamespace(metadata.namespace ?? ''))
        if (set.spec.serviceName === metadata.name) look(set);
    });
  });
  return wiring;

  function look(set: StatefulSet): void {
    const { uid, namespace, deletionTimestamp } = set.metadata;
    const { serviceName, replicas } = set.spec;
    if (
      !serviceName ||
      replicas === 0 ||
      deletionTimestamp !== undefined ||
      serviceInformer.lister.get(namespace, serviceName)
    )
      return forget(uid);
    if (warnings.has(uid)) return;
    const warn = () => recorder.event(objectReference(statefulSets, set), 'Warning', 'MissingService', messageFor(set));
    warnings.set(uid, clock.schedule(quietMs, warn));
  }

  function forget(uid: string): void {
    warnings.get(uid)?.dispose();
    warnings.delete(uid);
  }
}

function messageFor(set: StatefulSet): string {
  const { name, namespace } = set.metadata;
  const { serviceName } = set.spec;
  return (
    `Service "${serviceName}" of spec.serviceName does not exist, so the pods have no DNS names such as ${name}-${ordinalRange(set).start}.${serviceName}. ` +
    serverText(
      'Create a headless Service (clusterIP: None) named "{0}" in namespace "{1}" that selects these pods. Only Drydock gives this warning.',
      serviceName,
      namespace,
    )
  );
}
