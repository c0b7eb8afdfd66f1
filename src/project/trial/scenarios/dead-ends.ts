// Services and routes that lead to no program. A trial without their requests would pass an app that serves nothing.
import { type Message, message } from '../../../base/index.ts';
import { type AppliedObject, isSameObject } from '../../../formats/messages/index.ts';
import {
  type AccessReport,
  type HttpRoute,
  type Ingress,
  type KubernetesObject,
  resourceRefs,
  type Service,
  type ServicePort,
} from '../../../kubernetes/api/index.ts';
import {
  causeOf,
  hasServicePort,
  ingressRulesOf,
  mayServePages,
  portNumberIn,
  type Reason,
  withChanges,
} from '../../../why/index.ts';
import { titleOfRef } from '../../apply/index.ts';
import { joinLines } from '../../run/run.ts';
import { describeReason } from '../../observe/diagnosis.ts';
import { appliedNameOf, findService, ofKind, type Surroundings, workloadsBehind } from './find-addresses.ts';
import { openPortsAt } from './pod-history.ts';
import { lastingContainersOf, type TrialApp } from './trial-app.ts';

/** What *Why?* says about a Service, an Ingress or an HTTPRoute of the project. */
export interface DeadEnd {
  readonly reason: Reason;
  readonly text: Message;
  /** It cuts off a program of the project. Otherwise it may be meant for pods or Services that the project lacks. */
  readonly isCertain: boolean;
}

/** *Why?* is quiet about a new object for five seconds, and Kubernetes gives its age in whole ones. */
const quietMs = 6000;

/** Call it once the pods listen. It asks *Why?* only about objects that are seen to lead nowhere. */
export async function findDeadEnds(app: TrialApp, around: Surroundings): Promise<readonly DeadEnd[]> {
  const { client, clock, signal } = app.lab;
  const early = new Ways(app, around, []).findSuspects();
  if (early.length === 0) return [];
  const createdMs = Math.max(...early.map(({ metadata }) => Date.parse(metadata.creationTimestamp)));
  await clock.sleep(Math.max(0, createdMs + quietMs - clock.nowMs()), signal);

  await app.look();
  const ways = new Ways(app, around, (await client.resource(resourceRefs.AccessReport).list()).items);
  const suspects = ways.findSuspects();
  const reasons = await app.lab.readReasons(suspects.map((each) => ({ ...appliedNameOf(each), apiVersion: '' })));
  return suspects.flatMap((object) => {
    const reason = reasons.find((each) => causeOf(each).isDeadEnd && isSameObject(each.object, appliedNameOf(object)));
    if (reason === undefined) return [];
    const { changes = [] } = reason.fixes.find((fix) => fix.kind === 'change') ?? {};
    const isCertain =
      object.kind === 'Service'
        ? ways.isCutOffByService(withChanges(object as Service, changes))
        : ways.isCutOffByRoute(withChanges(object, changes));
    return { reason, isCertain, text: message('{0}: {1}', titleOfRef(reason.object), describeReason(reason)) };
  });
}

/** Why the trial ends. */
export const describeDeadEnd = ({ text }: DeadEnd): Message =>
  joinLines(text, message('If that is intended, name the addresses to try with {0}.', '--url'));

/** Where the project's Services and routes lead, by the ports that are open now. */
class Ways {
  private readonly services: readonly Service[];
  private readonly routes: readonly KubernetesObject[];
  private readonly app: TrialApp;
  private readonly around: Surroundings;
  private readonly reports: readonly AccessReport[];

  constructor(app: TrialApp, around: Surroundings, reports: readonly AccessReport[]) {
    this.reports = reports;
    this.app = app;
    this.around = around;
    this.services = ofKind<Service>(around, 'Service');
    this.routes = ['Ingress', 'HTTPRoute'].flatMap((kind) => ofKind<KubernetesObject>(around, kind));
  }

  /** The Services that lead nowhere, and the routes that lack a backend. */
  findSuspects(): readonly KubernetesObject[] {
    return [
      ...this.services.filter((service) => this.isDead(service)),
      ...this.routes.filter((route) => this.backendsOf(route).includes(undefined)),
    ];
  }

  /** True if a Service is meant for a program that no other one reaches. `fixed` has the fix of *Why?*, if there is one. */
  isCutOffByService(fixed: Service): boolean {
    const selected = workloadsBehind(fixed, this.around);
    // Without a hint, it is meant for a program with its port only if nothing else serves pages.
    const servesPages = this.services.some(
      (service) => service.spec.ports?.some(mayBeHttp) && this.workloads.some((each) => this.leadsTo(service, each)),
    );
    const fitting = servesPages ? [] : this.programsBeside(fixed).filter((each) => this.reaches(fixed, each));
    // A headless Service only names the pods.
    const others = this.services.filter(({ spec }) => spec.clusterIP !== 'None' || fixed.spec.clusterIP === 'None');
    return (selected.length > 0 ? selected : fitting).some(
      (workload) => this.isReal(workload) && !others.some((service) => this.leadsTo(service, workload)),
    );
  }

  /** True if a route is meant for a program that no route reaches, or if none has a backend although a program listens. */
  isCutOffByRoute(fixed: KubernetesObject): boolean {
    const backends = this.routes.flatMap((route) => this.backendsOf(route)).filter((each) => each !== undefined);
    const routed = backends.flatMap((service) => workloadsBehind(service, this.around));
    const meant = this.backendsOf(fixed).flatMap((service) => workloadsBehind(service, this.around));
    if (meant.some((workload) => this.isReal(workload) && !routed.includes(workload))) return true;
    return backends.length === 0 && this.programsBeside(fixed).some((each) => this.portsOf(each).some(mayServePages));
  }

  /** True for a Service that may be for HTTP, and has a selector that leads to no open port and no placeholder. */
  private isDead(service: Service): boolean {
    const { selector = {}, ports = [] } = service.spec;
    const workloads = workloadsBehind(service, this.around);
    return (
      Object.keys(selector).length > 0 &&
      ports.some(mayBeHttp) &&
      workloads.every((workload) => this.isReal(workload) && !this.reaches(service, workload))
    );
  }

  /** The Service of each backend. Undefined where it or its port does not exist. */
  private backendsOf(route: KubernetesObject): readonly (Service | undefined)[] {
    return backendRefsOf(route).map(({ namespace = route.metadata.namespace, name, port = '' }) => {
      const service = findService(this.around, namespace, name);
      return service && hasServicePort(service.spec, port) ? service : undefined;
    });
  }

  private get workloads(): readonly AppliedObject[] {
    return [...this.around.pods.keys()];
  }

  private programsBeside({ metadata }: KubernetesObject): readonly AppliedObject[] {
    return this.workloads.filter((workload) => workload.namespace === metadata.namespace && this.isReal(workload));
  }

  private isReal(workload: AppliedObject): boolean {
    return this.app.habitsOf(workload).placeholder === undefined;
  }

  private leadsTo(service: Service, workload: AppliedObject): boolean {
    return workloadsBehind(service, this.around).includes(workload) && this.reaches(service, workload);
  }

  /** True if a workload has one of a Service's target ports open, whatever the selector says. Only TCP is seen. */
  private reaches({ spec }: Service, workload: AppliedObject): boolean {
    const containers = this.app.podsOf(workload).slice(0, 1).flatMap(lastingContainersOf);
    const open = this.portsOf(workload);
    return (spec.ports ?? []).some(
      ({ protocol = 'TCP', port, targetPort }) =>
        protocol !== 'TCP' || containers.some((each) => open.includes(portNumberIn(each, targetPort || port) ?? 0)),
    );
  }

  /** A pod's record has only the ports to which a Service leads, and not every pod has a report. */
  private portsOf(workload: AppliedObject): readonly number[] {
    const { uids } = this.app.viewOf(workload);
    const told = this.reports.flatMap(({ metadata, spec }) => (uids.includes(metadata.name) && spec.openPorts) || []);
    const records = this.app.podsOf(workload).flatMap((pod) => this.app.recordOf(pod) ?? []);
    return [...told, ...records.flatMap((record) => openPortsAt(record))];
  }
}

/** Istio's names for the other protocols of a port. Examples: `grpc`, `tcp-broker` */
const otherProtocol = /^(grpc|tcp|tls|udp|mongo|mysql|redis)(-|$)/;
/** Charts often keep such a port while its exporter is turned off. Examples: `metrics`, `http-metrics` */
const metricsPort = /metrics/;

const mayBeHttp = ({ protocol = 'TCP', port, targetPort, appProtocol, name = '' }: ServicePort): boolean =>
  protocol === 'TCP' &&
  !otherProtocol.test(appProtocol ?? name) &&
  !metricsPort.test(`${name} ${targetPort}`) &&
  [port, targetPort].every((each) => typeof each !== 'number' || mayServePages(each));

interface BackendRef {
  readonly namespace?: string | undefined;
  readonly name: string;
  readonly port?: number | string | undefined;
}

function backendRefsOf(route: KubernetesObject): readonly BackendRef[] {
  if (route.kind === 'HTTPRoute')
    return ((route as HttpRoute).spec?.rules ?? [])
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .filter(({ kind = 'Service' }) => kind === 'Service');
  return ingressRulesOf(route as Ingress).flatMap(({ backend: { service } }) =>
    service ? { name: service.name, port: service.port?.number ?? service.port?.name } : [],
  );
}
