import { type Disposable, metricsApiServiceName } from '../../../base/index.ts';
import { type APIService, type KubernetesObject, type NewObject, StatusError } from '../../../kubernetes/api/index.ts';
import type { ApiRequest, Transport } from '../../../kubernetes/client/index.ts';
import type { ResourceTable } from '../served-resources.ts';
import type { ResourceCache } from '../watchcache/index.ts';
import { automanaged, localApiServices } from './local-api-services.ts';

const target = { group: 'apiregistration.k8s.io', version: 'v1', resource: 'apiservices' } as const;

/**
 * Keeps an APIService for every group version of a CustomResourceDefinition, as long as the definition exists. The
 * APIServices of built-in groups are created once, at start; only that of the lab's metrics comes back when it is
 * deleted. Kubernetes: kube-aggregator/pkg/controllers/autoregister.
 */
export function startAutoRegistration(
  resources: ResourceTable,
  apiServices: ResourceCache,
  transport: Transport,
  catchUp: () => Promise<void> | undefined,
): Disposable {
  let running = false;
  let wantedAgain = false;
  let disposed = false;
  /** Ignores a refused write: somebody else wrote first, or the store is down. The next change tries again. */
  const attempt = (write: ApiRequest) =>
    transport.request(write).catch((error: unknown) => {
      if (!(error instanceof StatusError) && !disposed) throw error; // if the store is being closed, any error may come
    });
  const run = async (): Promise<void> => {
    if (running) {
      wantedAgain = true;
      return;
    }
    running = true;
    do {
      wantedAgain = false;
      // Another server may already serve a kind that this one is still loading.
      const waiting = planned(resources, apiServices).length > 0 ? catchUp() : undefined;
      if (waiting !== undefined) await waiting;
      for (const write of planned(resources, apiServices)) {
        if (disposed) return;
        await attempt(write);
      }
    } while (wantedAgain && !disposed);
    running = false;
  };
  const restoreMetrics = (): void => {
    const body = localApiServices(resources.all()).get(metricsApiServiceName);
    if (body !== undefined) void attempt({ ...target, verb: 'create', body });
  };
  apiServices.onChange((object, previous) => {
    if (!disposed && isKept(object ?? previous)) queueMicrotask(() => void run());
    if (!disposed && object === undefined && previous?.metadata.name === metricsApiServiceName)
      queueMicrotask(restoreMetrics);
  });
  const subscription = resources.onChange(() => void run());
  void run();
  return {
    dispose() {
      disposed = true;
      subscription.dispose();
    },
  };
}

function isKept(object: KubernetesObject | undefined): boolean {
  return object?.metadata.labels?.[automanaged] === 'true';
}

function planned(resources: ResourceTable, apiServices: ResourceCache): readonly ApiRequest[] {
  const writes: ApiRequest[] = [];
  const wanted = localApiServices(resources.all());
  for (const [name, object] of wanted) {
    if (object.metadata.labels?.[automanaged] !== 'true') continue;
    const current = apiServices.objects.get('', name)?.object as APIService | undefined;
    if (current === undefined) writes.push({ ...target, verb: 'create', body: object });
    else if (isKept(current) && !isSame(current, object))
      writes.push({ ...target, verb: 'update', name, body: { ...current, spec: object.spec } });
  }
  for (const object of apiServices.objects.list({})) {
    const { name } = object.metadata;
    if (isKept(object) && !wanted.has(name)) writes.push({ ...target, verb: 'delete', name });
  }
  return writes;
}

function isSame(current: APIService, wanted: NewObject<APIService>): boolean {
  const { groupPriorityMinimum, versionPriority, service } = current.spec;
  return (
    service === undefined &&
    groupPriorityMinimum === wanted.spec?.groupPriorityMinimum &&
    versionPriority === wanted.spec.versionPriority
  );
}
