import { type Ingress, ingressClasses, ingresses, oldestFirst, sameValue, services } from '../../api/index.ts';
import { DisposableStore } from '../../base/index.ts';
import { objectReference, RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import type { StartController } from '../shared/context.ts';
import { unlessGone } from '../shared/retry.ts';
import { routesOfIngress } from './ingress-routes.ts';
import { bytesOfRoutes, configBytesMax } from './nginx-config.ts';
import { applyNginx, deleteNginx, type NginxName, onRoutingChange } from './nginx-objects.ts';

export { gatewayController } from './gateway.ts';

const nginx: NginxName = { namespace: 'kube-system', name: 'lab-ingress' };
/** Most manifests of courses ask for the class nginx, or for none. */
const ownClass = 'nginx';
const noRoom = "The lab's nginx has no room for these rules. Delete other Ingresses.";
const ownControllers = ['lab.drydock.dev/ingress', 'k8s.io/ingress-nginx'];

/** Serves all Ingresses with one nginx, which runs only while there is an Ingress. As ingress-nginx does. */
export const startIngressController: StartController = (context) => {
  const { client, clock, informers, recorder } = context;
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const ingressInformer = informers.informer(ingresses);
  const classes = informers.informer(ingressClasses);
  const serviceLister = informers.informer(services).lister;
  /** What each Ingress was last told, by its uid. */
  let told = new Map<string, string>();
  void onRoutingChange(informers, [ingresses, ingressClasses], queue, disposables).then(() =>
    disposables.add(context.runWorkers({ queue, concurrency: 1, reconcile })),
  );
  return disposables;

  async function reconcile(): Promise<ReconcileResult> {
    const all = [...ingressInformer.lister.list()].toSorted(oldestFirst);
    let freeBytes = configBytesMax;
    const served = all.filter(isOurs).map((ingress) => {
      const found = routesOfIngress(ingress, serviceLister);
      const bytes = bytesOfRoutes([...found.routes, ...found.fallbacks]);
      if (bytes > freeBytes) return { ingress, routes: [], fallbacks: [], problems: [noRoom] };
      freeBytes -= bytes;
      return { ingress, ...found };
    });
    for (const ingress of all) if (told.has(ingress.metadata.uid) && !isOurs(ingress)) await setStatus(ingress, {});
    told = new Map(served.map(({ ingress, problems }) => [ingress.metadata.uid, tell(ingress, problems)]));
    if (served.length === 0) {
      await deleteNginx(context, nginx);
      return reconciled;
    }
    const routes = [...served.flatMap((each) => each.routes), ...served.flatMap((each) => each.fallbacks)];
    const ip = await applyNginx(context, nginx, [{ port: 80, routes }]);
    if (ip !== undefined)
      for (const { ingress } of served) await setStatus(ingress, { ingress: [{ ip, ports: ports() }] });
    return reconciled;
  }

  function isOurs({ metadata, spec }: Ingress): boolean {
    const name = spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'] ?? ownClass;
    const controller = classes.lister.getByKey(name)?.spec?.controller;
    return controller === undefined ? name === ownClass : ownControllers.includes(controller);
  }

  /** The port that a browser opens: 80, or the node port if the load balancer can't have it. */
  function ports() {
    const { spec, status } = serviceLister.get(nginx.namespace, nginx.name) ?? {};
    const isOpen = status?.loadBalancer?.ingress?.[0]?.ports?.[0]?.error === undefined;
    return [{ port: isOpen ? 80 : (spec?.ports?.[0]?.nodePort ?? 80), protocol: 'TCP' }];
  }

  /** Writes events, unless the Ingress has had the same before. Returns what it has told. */
  function tell(ingress: Ingress, problems: readonly string[]): string {
    const text = `${ingress.metadata.generation} ${problems.join()}`;
    if (told.get(ingress.metadata.uid) === text) return text;
    const reference = objectReference(ingresses, ingress);
    recorder.event(reference, 'Normal', 'Sync', 'Scheduled for sync');
    for (const problem of problems) recorder.event(reference, 'Warning', 'NotServed', problem);
    return text;
  }

  async function setStatus(ingress: Ingress, loadBalancer: NonNullable<Ingress['status']>['loadBalancer'] & {}) {
    if (sameValue(loadBalancer, ingress.status?.loadBalancer)) return;
    await unlessGone(client.resource(ingresses).updateStatus({ ...ingress, status: { loadBalancer } }));
  }
};
