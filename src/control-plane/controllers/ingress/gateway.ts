import {
  type Gateway,
  type GatewayClass,
  gatewayGroup,
  gatewayResources,
  type HttpRoute,
  type KubernetesObject,
  namespaces,
  oldestFirst,
  type ResourceRef,
  type RouteParent,
  sameValue,
} from '../../../kubernetes/api/index.ts';
import { type Disposable, gatewayApiLabel, messageOf, serverText, toDisposable } from '../../../base/index.ts';
import { reconciled, type ReconcileResult, unlessGone } from '../../../kubernetes/client/index.ts';
import type { Tls } from '../../../platform/index.ts';
import { type NewCondition, withTransitionTimes } from '../shared/conditions.ts';
import type { ControllerContext, StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import { controllerName, gatewayCondition, type Refusal } from './gateway-api.ts';
import { type Attachment, attach, type CheckedListener, checkListeners, type Surroundings } from './gateway-routes.ts';
import { applyNginx, deleteNginx, type NginxName, onRoutingChange, type Served } from './nginx-objects.ts';
import { References } from './references.ts';
import type { Site } from './route.ts';

/** How long a Gateway waits if its objects were refused, for example by a quota. */
const retryMs = 10_000;
const { classes, gateways, routes, grants } = gatewayResources;
const needed: readonly ResourceRef<KubernetesObject>[] = [classes, gateways, routes];

/** Runs the controller while the definitions of the Gateway API are there. ReferenceGrant may be missing. */
export function gatewayController(resources: ServedResources, tls: Tls): StartController {
  return (context) => {
    let running: { readonly hasGrants: boolean; readonly controller: Disposable } | undefined;
    const look = (): void => {
      const served = resources.all().filter(({ group }) => group === gatewayGroup);
      const has = (ref: ResourceRef<KubernetesObject>) =>
        served.some(({ kind, version }) => kind === ref.kind && version === ref.version);
      const hasGrants = needed.every(has) ? has(grants) : undefined;
      if (hasGrants === running?.hasGrants) return;
      running?.controller.dispose();
      running = hasGrants === undefined ? undefined : { hasGrants, controller: start(context, tls, hasGrants) };
    };
    const watching = resources.onChange(look);
    look();
    return toDisposable(() => {
      watching.dispose();
      running?.controller.dispose();
    });
  };
}

/** Runs an nginx for each Gateway whose class names the lab, and writes the status of classes, Gateways and routes. */
function start(context: ControllerContext, tls: Tls, hasGrants: boolean): Disposable {
  const { client, clock, informers } = context;
  const loop = new ControlLoop(context);
  const references = new References(informers, tls);
  const list = <T extends KubernetesObject>(ref: ResourceRef<T>) => informers.informer(ref).lister.list();
  void onRoutingChange(informers, [...needed, namespaces, ...(hasGrants ? [grants] : [])], loop).then(() =>
    loop.run(reconcile, { concurrency: 1 }),
  );
  return loop;

  async function reconcile(): Promise<ReconcileResult> {
    const ours = list(classes).filter(({ spec }) => spec?.controllerName === controllerName);
    const names = ours.map(({ metadata }) => metadata.name);
    for (const one of ours)
      await setStatus(classes, one, { conditions: timed([gatewayCondition(one, 'Accepted')], one.status) });
    const all = list(gateways);
    const served = all.filter(({ spec }) => names.includes(spec?.gatewayClassName ?? ''));
    const attachments = new Map(served.map((gateway) => [gateway, [] as Attachment[]]));
    const around: Surroundings = {
      references,
      grants: hasGrants ? list(grants) : [],
      labelsOf: (name) => informers.informer(namespaces).lister.getByKey(name)?.metadata.labels,
    };
    for (const route of list(routes).sort(oldestFirst)) await attachRoute(route, attachments, around);
    for (const [gateway, attached] of attachments) await serve(gateway, checkListeners(gateway, around), attached);
    for (const gateway of all) if (!attachments.has(gateway)) await leave(gateway, names);
    return reconciled;
  }

  async function attachRoute(route: HttpRoute, attachments: ReadonlyMap<Gateway, Attachment[]>, around: Surroundings) {
    const old = route.status?.parents ?? [];
    const parents = (route.spec?.parentRefs ?? []).flatMap((parentRef): RouteParent[] => {
      const gateway = informers
        .informer(gateways)
        .lister.get(parentRef.namespace ?? route.metadata.namespace, parentRef.name);
      if (gateway === undefined || !attachments.has(gateway)) return [];
      const attachment = attach(route, parentRef, gateway, around);
      attachments.get(gateway)?.push(attachment);
      const before = old.find((each) => sameValue(each.parentRef, parentRef));
      return [{ parentRef, controllerName, conditions: timed(attachment.conditions, before) }];
    });
    const others = old.filter((each) => each.controllerName !== controllerName);
    if (parents.length > 0 || others.length < old.length)
      await setStatus(routes, route, { parents: [...others, ...parents] });
  }

  /** For a Gateway that is not ours. If its class exists, another controller may serve it. */
  async function leave(gateway: Gateway, ownClasses: readonly string[]): Promise<void> {
    await deleteNginx(context, nginxOf(gateway));
    const name = gateway.spec?.gatewayClassName ?? '';
    if (informers.informer(classes).lister.getByKey(name) !== undefined) return;
    const advice =
      ownClasses.length > 0
        ? serverText('The lab serves classes with the controller {0}: {1}.', controllerName, ownClasses.join(', '))
        : serverText("To get the lab's class, run: kubectl label namespace kube-system {0}=on", gatewayApiLabel);
    const message = `There is no GatewayClass "${name}". ${advice}`;
    const waiting = (type: string) => ({ ...gatewayCondition(gateway, type, ['Pending', message]), status: 'Unknown' });
    await setStatus(gateways, gateway, { conditions: timed(['Accepted', 'Programmed'].map(waiting), gateway.status) });
  }

  async function serve(gateway: Gateway, checked: readonly CheckedListener[], attached: readonly Attachment[]) {
    const usable = checked.filter(({ refusal, unresolved }) => (refusal ?? unresolved) === undefined);
    const name = nginxOf(gateway);
    let served: Served | undefined;
    let waits: Refusal = ['Pending', `Waiting for the Deployment and the Service ${name.name}.`];
    try {
      if (usable.length === 0) await deleteNginx(context, name);
      else served = await applyNginx(context, name, siteOf(usable, attached), gateway);
    } catch (error) {
      waits = ['Invalid', messageOf(error)];
      loop.queue.addAfter('', retryMs);
    }
    const programmed = (refusal: Refusal | undefined, ports: readonly number[]) => {
      const condition = gatewayCondition(
        gateway,
        'Programmed',
        refusal ? ['Invalid', refusal[1]] : served ? undefined : waits,
      );
      const moved = served?.ports.filter(({ port, isOpen }) => !isOpen && ports.includes(port)) ?? [];
      const message = moved.map(({ port, nodePort }) => `On this computer, the port ${port} is localhost:${nodePort}.`);
      if (served?.waitsForTrust) message.push(serverText('The port itself opens once you trust this lab.'));
      return condition.status === 'True' ? { ...condition, message: message.join(' ') } : condition;
    };
    const statusOf = ({ listener, refusal, unresolved }: CheckedListener) => ({
      name: listener.name,
      supportedKinds: refusal === undefined ? [{ group: gatewayGroup, kind: 'HTTPRoute' }] : [],
      attachedRoutes: attached.filter((each) => each.routes.has(listener)).length,
      conditions: timed(
        [
          gatewayCondition(gateway, 'Accepted', refusal),
          programmed(refusal ?? unresolved, [listener.port]),
          gatewayCondition(gateway, 'ResolvedRefs', unresolved),
        ],
        gateway.status?.listeners?.find((each) => each.name === listener.name),
      ),
    });
    const why = (checked[0]?.refusal ?? checked[0]?.unresolved)?.[1] ?? 'The Gateway has no listener.';
    const refusal: Refusal | undefined = usable.length > 0 ? undefined : ['ListenersNotValid', why];
    const ports = usable.map(({ listener }) => listener.port);
    await setStatus(gateways, gateway, {
      ...(served === undefined ? {} : { addresses: [{ type: 'IPAddress', value: served.ip }] }),
      conditions: timed([gatewayCondition(gateway, 'Accepted', refusal), programmed(refusal, ports)], gateway.status),
      listeners: checked.map(statusOf),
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
}

function siteOf(usable: readonly CheckedListener[], attached: readonly Attachment[]): Site {
  const listeners = [...new Set(usable.map(({ listener }) => listener.port))].map((port) => {
    const here = usable.filter(({ listener }) => listener.port === port);
    const certificates = new Map<string, string>();
    for (const { listener, certificate } of here)
      if (certificate) certificates.set(listener.hostname ?? '', certificate.name);
    return {
      ports: [{ port, hasTls: certificates.size > 0 }],
      routes: here.flatMap(({ listener }) => attached.flatMap((each) => each.routes.get(listener) ?? [])),
      certificates,
    };
  });
  return { listeners, files: new Map(usable.flatMap(({ certificate }) => certificate?.files ?? [])) };
}

function nginxOf({ metadata: { namespace = '', name } }: Gateway): NginxName {
  return { namespace, name: `${name}-nginx` };
}
