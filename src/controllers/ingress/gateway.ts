import { type KubernetesObject, oldestFirst, type ResourceRef, sameValue, services } from '../../api/index.ts';
import { DisposableStore, messageOf } from '../../base/index.ts';
import { RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import { type NewCondition, withTransitionTimes } from '../shared/conditions.ts';
import type { StartController } from '../shared/context.ts';
import { newControllerReference } from '../shared/owners.ts';
import { unlessGone } from '../shared/retry.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import {
  type Attachment,
  attach,
  type Gateway,
  type GatewayClass,
  gatewayCondition,
  type GatewayListener,
  type HttpRoute,
  type RouteParent,
} from './gateway-routes.ts';
import { applyNginx, deleteNginx, type NginxName, onRoutingChange } from './nginx-objects.ts';

const controllerName = 'lab.drydock.dev/gateway';
const onlyHttp = 'The lab serves only the protocol HTTP.';
/** How long a Gateway waits if its objects were refused, for example by a quota. */
const retryMs = 10_000;
const api = { group: 'gateway.networking.k8s.io', version: 'v1' } as const;
const gatewayClasses: ResourceRef<GatewayClass> = {
  ...api,
  resource: 'gatewayclasses',
  kind: 'GatewayClass',
  namespaced: false,
};
const gateways: ResourceRef<Gateway> = { ...api, resource: 'gateways', kind: 'Gateway', namespaced: true };
const httpRoutes: ResourceRef<HttpRoute> = { ...api, resource: 'httproutes', kind: 'HTTPRoute', namespaced: true };
const kinds: readonly ResourceRef<KubernetesObject>[] = [gatewayClasses, gateways, httpRoutes];

/** Starts the controller once somebody has installed the definitions of the Gateway API. */
export function gatewayController(resources: ServedResources): StartController {
  return (context) => {
    const disposables = new DisposableStore();
    const waiting = disposables.add(new DisposableStore());
    const look = (): void => {
      const served = resources.all().filter(({ group, version }) => group === api.group && version === api.version);
      if (waiting.isDisposed || !kinds.every(({ kind }) => served.some((each) => each.kind === kind))) return;
      waiting.dispose();
      disposables.add(startGatewayController(context));
    };
    waiting.add(resources.onChange(look));
    look();
    return disposables;
  };
}

/** Runs an nginx for each Gateway whose class names the lab, and writes the status of classes, Gateways and routes. */
const startGatewayController: StartController = (context) => {
  const { client, clock, informers } = context;
  const disposables = new DisposableStore();
  const queue = new RateLimitedQueue<string>(clock);
  const list = <T extends KubernetesObject>(ref: ResourceRef<T>) => [...informers.informer(ref).lister.list()];
  void onRoutingChange(informers, kinds, queue, disposables).then(() =>
    disposables.add(context.runWorkers({ queue, concurrency: 1, reconcile })),
  );
  return disposables;

  async function reconcile(): Promise<ReconcileResult> {
    const classes = list(gatewayClasses).filter(({ spec }) => spec?.controllerName === controllerName);
    const all = list(gateways);
    const ours = all.filter(({ spec }) => classes.some((one) => one.metadata.name === spec?.gatewayClassName));
    for (const one of classes)
      await setStatus(gatewayClasses, one, { conditions: timed([gatewayCondition(one, 'Accepted')], one.status) });
    const attachments = new Map(ours.map((gateway) => [gateway, [] as Attachment[]]));
    for (const route of list(httpRoutes).sort(oldestFirst)) await attachRoute(route, attachments);
    for (const [gateway, attached] of attachments) await serve(gateway, attached);
    for (const gateway of all) if (!attachments.has(gateway)) await deleteNginx(context, nginxOf(gateway));
    return reconciled;
  }

  async function attachRoute(route: HttpRoute, attachments: ReadonlyMap<Gateway, Attachment[]>): Promise<void> {
    const old = route.status?.parents ?? [];
    const parents = (route.spec?.parentRefs ?? []).flatMap((parentRef): RouteParent[] => {
      const gateway = informers
        .informer(gateways)
        .lister.get(parentRef.namespace ?? route.metadata.namespace, parentRef.name);
      if (gateway === undefined || !attachments.has(gateway)) return [];
      const attachment = attach(route, parentRef, gateway, informers.informer(services).lister);
      attachments.get(gateway)?.push(attachment);
      const before = old.find((each) => sameValue(each.parentRef, parentRef));
      return [{ parentRef, controllerName, conditions: timed(attachment.conditions, before) }];
    });
    const others = old.filter((each) => each.controllerName !== controllerName);
    if (parents.length > 0 || others.length < old.length)
      await setStatus(httpRoutes, route, { parents: [...others, ...parents] });
  }

  async function serve(gateway: Gateway, attached: readonly Attachment[]): Promise<void> {
    const { spec, status } = gateway;
    const http = (spec?.listeners ?? []).filter(({ protocol }) => protocol === 'HTTP');
    const listeners = [...new Set(http.map(({ port }) => port))].map((port) => ({
      port,
      routes: http
        .filter((listener) => listener.port === port)
        .flatMap((listener) => attached.flatMap(({ routes }) => routes.get(listener) ?? [])),
    }));
    const name = nginxOf(gateway);
    let address: string | undefined;
    let waits: readonly [string, string] = ['Pending', `Waiting for the Deployment and the Service ${name.name}.`];
    try {
      if (http.length === 0) await deleteNginx(context, name);
      else address = await applyNginx(context, name, listeners, [newControllerReference(gateways, gateway)]);
    } catch (error) {
      waits = ['Invalid', messageOf(error)];
      queue.addAfter('', retryMs);
    }
    const conditionsOf = (refusal: readonly [string, string] | undefined) => [
      gatewayCondition(gateway, 'Accepted', refusal),
      gatewayCondition(gateway, 'Programmed', refusal ? ['Invalid', refusal[1]] : address ? undefined : waits),
    ];
    const statusOf = (listener: GatewayListener) => ({
      name: listener.name,
      supportedKinds: http.includes(listener) ? [{ group: api.group, kind: 'HTTPRoute' }] : [],
      attachedRoutes: attached.filter(({ routes }) => routes.has(listener)).length,
      conditions: timed(
        conditionsOf(http.includes(listener) ? undefined : ['UnsupportedProtocol', onlyHttp]),
        status?.listeners?.find((each) => each.name === listener.name),
      ),
    });
    await setStatus(gateways, gateway, {
      ...(address === undefined ? {} : { addresses: [{ type: 'IPAddress', value: address }] }),
      conditions: timed(conditionsOf(http.length > 0 ? undefined : ['ListenersNotValid', onlyHttp]), status),
      listeners: (spec?.listeners ?? []).map(statusOf),
    });
  }

  function timed(conditions: readonly NewCondition[], old: GatewayClass['status']) {
    return withTransitionTimes(conditions, old?.conditions, clock.nowMs());
  }

  async function setStatus<T extends KubernetesObject & { readonly status?: unknown }>(
    ref: ResourceRef<T>,
    object: T,
    status: object,
  ): Promise<void> {
    if (!sameValue(status, object.status)) await unlessGone(client.resource(ref).updateStatus({ ...object, status }));
  }
};

function nginxOf({ metadata: { namespace = '', name } }: Gateway): NginxName {
  return { namespace, name: `${name}-nginx` };
}
