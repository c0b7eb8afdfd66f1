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
/** A file may list an Ingress before its Service or its class. So a warning waits this long. */
const warnAfterMs = 2_000;

/** What an Ingress was last told. */
interface Told {
  readonly text: string;
  readonly isServed: boolean;
  /** When its warnings are due. Undefined if none are waiting. */
  readonly warnAtMs: number | undefined;
}

/** Serves all Ingresses with one nginx, which runs only while there is an Ingress. As ingress-nginx does. */
export const startIngressController: StartController = (context) => {
  const { client, clock, informers, recorder } = context;
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const ingressInformer = informers.informer(ingresses);
  const classes = informers.informer(ingressClasses);
  const serviceLister = informers.informer(services).lister;
  /** By the uid of the Ingress. */
  let told = new Map<string, Told>();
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
    const others = all
      .filter((each) => !isOurs(each))
      .map((ingress) => ({ ingress, problems: classProblems(ingress) }));
    for (const { ingress } of others) if (told.get(ingress.metadata.uid)?.isServed) await setStatus(ingress, {});
    told = new Map(
      [...served, ...others].map(({ ingress, problems }) => [ingress.metadata.uid, tell(ingress, problems)]),
    );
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

  function isOurs(ingress: Ingress): boolean {
    const name = classOf(ingress);
    const controller = classes.lister.getByKey(name)?.spec?.controller;
    return controller === undefined ? name === ownClass : ownControllers.includes(controller);
  }

  /** For an Ingress that is not ours. If its class exists, another controller may serve it. */
  function classProblems(ingress: Ingress): readonly string[] {
    const name = classOf(ingress);
    if (classes.lister.getByKey(name) !== undefined) return [];
    return [
      `There is no IngressClass "${name}", so nothing serves this Ingress. The lab serves the class ${ownClass}.`,
    ];
  }

  /** The port that a browser opens: 80, or the node port if the load balancer can't have it. */
  function ports() {
    const { spec, status } = serviceLister.get(nginx.namespace, nginx.name) ?? {};
    const isOpen = status?.loadBalancer?.ingress?.[0]?.ports?.[0]?.error === undefined;
    return [{ port: isOpen ? 80 : (spec?.ports?.[0]?.nodePort ?? 80), protocol: 'TCP' }];
  }

  /** Writes events, unless the Ingress has had the same before. Returns what it has told. */
  function tell(ingress: Ingress, problems: readonly string[]): Told {
    const isServed = isOurs(ingress);
    const text = `${ingress.metadata.generation} ${isServed} ${problems.join()}`;
    const before = told.get(ingress.metadata.uid);
    const reference = objectReference(ingresses, ingress);
    if (before?.text !== text && isServed) recorder.event(reference, 'Normal', 'Sync', 'Scheduled for sync');
    const nowMs = clock.nowMs();
    const warnAtMs = before?.text === text ? before.warnAtMs : nowMs + warnAfterMs;
    if (warnAtMs === undefined || problems.length === 0) return { text, isServed, warnAtMs: undefined };
    if (nowMs < warnAtMs) {
      queue.addAfter('', warnAtMs - nowMs);
      return { text, isServed, warnAtMs };
    }
    for (const problem of problems) recorder.event(reference, 'Warning', 'NotServed', problem);
    return { text, isServed, warnAtMs: undefined };
  }

  async function setStatus(ingress: Ingress, loadBalancer: NonNullable<Ingress['status']>['loadBalancer'] & {}) {
    if (sameValue(loadBalancer, ingress.status?.loadBalancer)) return;
    await unlessGone(client.resource(ingresses).updateStatus({ ...ingress, status: { loadBalancer } }));
  }
};

function classOf({ metadata, spec }: Ingress): string {
  return spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'] ?? ownClass;
}
