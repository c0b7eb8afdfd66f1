import { type Disposable, DisposableStore, shortText } from '../../base/index.ts';
import type {
  ApiServerOptions,
  AuthorizationAttributes,
  ComputedResource,
  UserInfo,
} from '../../control-plane/apiserver/index.ts';
import { type ConnectionAttempt, mayBeLongPoll } from '../../kubernetes/api/index.ts';
import {
  type Flow,
  type HttpFlow,
  type Network,
  type PodCall,
  type PodIdentity,
  routeOf,
} from '../../nodes/network/index.ts';
import { isFailedResponse, isLoopback } from '../../linux/kernel/net/index.ts';
import type { Clock } from '../../platform/index.ts';
import { CallRecords } from './call-records.ts';
import { attemptOf, identityOf, translatedPacketOf, watchPath } from './connection-attempt.ts';

/** Longer names and paths are cut. */
const lengthMax = 253;
/** A person reads the error first, and asks later. */
const refusalKeptMs = 300_000;
const groupsMax = 16;
const plainWord = /^[\w.-]{0,126}$/;
/** Of a user or a group: `jane@example.com`, `system:serviceaccount:shop:app`, `Jane Doe`. */
const plainName = /^[\p{L}\p{N}_][\p{L}\p{N}_.:@ -]{0,252}$/u;

type ApiClient = Parameters<NonNullable<ApiServerOptions['onForbidden']>>[3];

/** A component in this process has no user agent. The editor and `drydock why` try every kind, and expect refusals. */
const isUsersTool = ({ userAgent, command }: ApiClient): boolean =>
  userAgent !== '' && userAgent !== 'drydock-vscode' && command !== 'drydock why';

const always = (): boolean => true;
const correctionKeyOf = ({ sourceIp, ip }: Flow): string => `${sourceIp} ${ip}`;

/**
 * Decides which failures become FailedCall objects, and until when. One that has reached a Service or a pod lasts until
 * it works or its path changes. A wrong address has no path that could change, so time ends it.
 */
export class FailedCalls extends CallRecords implements ComputedResource {
  private readonly network: Network;
  private readonly store = new DisposableStore();
  /** Only while a record waits for a success. */
  private successes: Disposable | undefined;
  /** Only while a call to a wrong port may still be followed by one to the right port. */
  private corrections: Disposable | undefined;

  /** clock shows the cluster's time, machineClock the real one. */
  constructor(network: Network, clock: Clock, machineClock: Clock) {
    super(clock, machineClock);
    this.network = network;
    this.store.add(network.onFailedFlow((flow) => this.noteFlow(flow)));
    this.store.add(network.onFailedRequest((request) => this.noteExchange(request)));
    this.store.add(network.onPodCall((call) => this.noteCall(call)));
    this.store.add(
      network.onNodePortProblem(({ problem, isOver }) => this.note({ nodePort: problem }, { isOver, lasts: always })),
    );
  }

  /** Notes a refused request of a pod, or of a user's own tool. isAllowed asks the authorizers again. */
  noteRefusal(
    { name: user, groups, extra }: UserInfo,
    asked: AuthorizationAttributes,
    isAllowed: () => boolean,
    client: ApiClient,
  ): void {
    const [name] = extra?.['authentication.kubernetes.io/pod-name'] ?? [];
    const [uid] = extra?.['authentication.kubernetes.io/pod-uid'] ?? [];
    const accountNamespace = /^system:serviceaccount:([^:]+):/.exec(user)?.[1];
    const { verb, group = '', resource, subresource, namespace = '' } = asked;
    // The client chooses these words, and advice shows them in a command.
    if (!resource || ![verb, group, resource, namespace, subresource ?? ''].every((word) => plainWord.test(word)))
      return;
    const request = {
      user,
      verb,
      group,
      resource: subresource ? `${resource}/${subresource}` : resource,
      namespace,
    };
    if (name !== undefined && accountNamespace !== undefined) {
      this.note({ pod: { namespace: accountNamespace, name, uid }, request }, { isOver: isAllowed });
      return;
    }

    const isComponent = accountNamespace === undefined && user.startsWith('system:');
    if (isComponent || !isUsersTool(client) || !plainName.test(user)) return;
    const own = groups.filter((each) => plainName.test(each)).slice(0, groupsMax);
    this.note({ request: { ...request, groups: own } }, { isOver: isAllowed, keptMs: refusalKeptMs });
  }

  override dispose(): void {
    this.store.dispose();
    this.successes?.dispose();
    this.corrections?.dispose();
    super.dispose();
  }

  private callerOf({ origin, sourceIp }: Flow): PodIdentity | undefined {
    return origin === undefined ? this.network.ownerOf(sourceIp)?.pod : undefined;
  }

  private noteFlow(flow: Flow): void {
    if (flow.origin === 'system') return;
    const { network } = this;
    const caller = this.callerOf(flow);
    const attempt = attemptOf(flow, network);
    const { address, port, protocol, outcome, service, target, deniedBy } = attempt;
    if ((caller ?? service ?? target) === undefined) return;

    const spec = { ...(caller && { pod: identityOf(caller) }), attempt };
    const packet = translatedPacketOf(flow);
    const hasChanged = watchPath(flow, network);
    const isOver = (): boolean =>
      hasChanged() ||
      (deniedBy !== undefined && network.denialOf(packet) === undefined) ||
      (outcome === 'refused' && network.accepts(packet, isLoopback(address)));
    // A pod's calls to itself may be its probes.
    const mayBeMistyped = service === undefined && deniedBy === undefined && protocol === 'TCP' && !isLoopback(address);
    const correction = mayBeMistyped ? { correctionKey: correctionKeyOf(flow) } : {};
    if (mayBeMistyped) this.awaitCorrections();

    if (flow.origin === 'forward') {
      this.note(spec, { isOver, lasts: always, successKeys: [`forward ${target?.pod.uid}`] });
      this.awaitSuccesses();
    } else if (service === undefined && network.ownerOf(address) === undefined)
      this.note({ ...spec, connection: { address, port, protocol } }, { isOver, ...correction });
    else if (service && target && outcome === 'refused' && protocol === 'TCP' && this.listensElsewhere(target))
      this.note(
        { ...spec, refusal: { address, targetPort: target.port, openPorts: target.openPorts } },
        { isOver: () => isOver() || network.openPortsOf(packet.destinationIp).length === 0, lasts: always },
      );
    // Policies cannot be asked about a caller that has gone.
    else if (deniedBy !== undefined) this.note(spec, { isOver, lasts: () => this.callerOf(flow) === caller });
    else this.note(spec, { isOver, lasts: () => (service ?? target) !== undefined, ...correction });
  }

  private awaitCorrections(): void {
    this.corrections ??= this.network.onFlow((flow) => {
      const isClientSuccess = flow.outcome === 'connected' && flow.origin !== 'system' && !flow.isUdp;
      if (!isClientSuccess || this.noteCorrection(correctionKeyOf(flow))) return;
      this.corrections?.dispose();
      this.corrections = undefined;
    });
  }

  /** A program that listens nowhere may still be starting. */
  private listensElsewhere({ pod, port, openPorts }: NonNullable<ConnectionAttempt['target']>): boolean {
    return openPorts.length > 0 && !this.has({ pod, loopback: { port } });
  }

  private noteExchange(request: HttpFlow): void {
    const { flow, exchange } = request;
    const { status = 504, path } = exchange;
    const lacksHomePage = path === '/' && status === 403;
    if (status < 500 && !lacksHomePage) return;
    const caller = this.callerOf(flow);
    const attempt = attemptOf(flow, this.network);
    const server = attempt.target?.pod;
    // A pod that asks itself is mostly an exec probe.
    if (server === undefined || (caller !== undefined && isLoopback(flow.ip) && !lacksHomePage)) return;

    const causes = this.recentCallsOf(server.uid);
    const isHarmless = mayBeLongPoll(exchange) && causes.every(({ object }) => object.spec.exchange !== undefined);
    this.note(
      { ...(caller && { pod: identityOf(caller) }), attempt, exchange },
      {
        isOver: watchPath(flow, this.network),
        successKeys: this.successKeysOf(request),
        ...(!lacksHomePage && !isHarmless && { lasts: always, causes }),
      },
    );
    this.awaitSuccesses();
  }

  /** A request works again if the same pod or the same Service answers its route, for any client. */
  private successKeysOf({ flow, exchange: { method, path } }: HttpFlow): readonly string[] {
    const { destinationIp, destinationPort } = translatedPacketOf(flow);
    const servers = [`${destinationIp}:${destinationPort}`, flow.servicePortName ?? []].flat();
    return servers.map((server) => `${method} ${server} ${routeOf(path)}`);
  }

  private awaitSuccesses(): void {
    this.successes ??= this.network.onAnsweredRequest((request) => {
      const { origin, sourceIp } = request.flow;
      const forward = origin === 'forward' ? [`forward ${this.network.ownerOf(sourceIp)?.pod?.uid}`] : [];
      if (this.noteSuccess([...this.successKeysOf(request), ...forward])) return;
      this.successes?.dispose();
      this.successes = undefined;
    });
  }

  private noteResponse({ pod, ip, response, clientIp }: Extract<PodCall, { type: 'errorResponse' }>): void {
    const { host, path, status, backendPath, isHostKnown, block } = response;
    const route = { host: shortText(host, lengthMax), path: shortText(path, lengthMax) };
    const successKeys = [`${pod.namespace} ${block === undefined} ${route.host}${route.path}`];
    if (!isFailedResponse(status, response.reason, block !== undefined)) {
      this.noteSuccess(successKeys);
      return;
    }
    const client = this.network.ownerOf(clientIp)?.pod;
    const ends = { pod: identityOf(pod), ...(client && { client: identityOf(client) }) };
    const backend = backendPath === undefined ? undefined : { backendPath: shortText(backendPath, lengthMax) };
    const lasts = (): boolean => status >= 500 && this.network.ownerOf(ip)?.pod === pod;
    if (status === 404 && backend === undefined && block === undefined)
      this.note({ ...ends, route: { ...route, ...(isHostKnown && { isHostKnown }) } });
    // A small request that works says nothing about a large one.
    else
      this.note(
        { ...ends, response: { ...response, ...route, ...backend } },
        status === 413 ? {} : { successKeys, lasts },
      );
  }

  private noteCall(call: PodCall): void {
    const pod = identityOf(call.pod);
    const { network } = this;
    // It outlasts the listener, because a liveness probe that cannot reach the port ends the program.
    if (call.type === 'loopbackListener') {
      const isOver = (): boolean =>
        network.ownerOf(call.ip)?.pod?.uid !== pod.uid || network.openPortsOf(call.ip).includes(call.port);
      this.note({ pod, loopback: { port: call.port } }, { isOver, lasts: always });
    } else if (call.type === 'errorResponse') this.noteResponse(call);
    else {
      const { name, isKnownNow } = call;
      const names = ['', `.${pod.namespace}.svc`, '.svc'].map((domain) =>
        domain ? `${name}${domain}.${network.clusterDomain}` : name,
      );
      const exists = (): boolean => names.some((each) => network.query(each, 'A').answers.length > 0);
      const existed = exists();
      this.note(
        { pod, lookup: { name: shortText(name, lengthMax) } },
        { isOver: () => isKnownNow() || exists() !== existed },
      );
    }
  }
}
