import { type Disposable, DisposableStore, messageOf, toDisposable } from '../../base/index.ts';
import { parseDuration } from '../../formats/index.ts';
import { type Fault, faults, formatTime, type Pod, pods, quantityMilliValue } from '../../kubernetes/api/index.ts';
import { type Client, createInformerFactory, type InformerFactory } from '../../kubernetes/client/index.ts';
import type { Clock } from '../../platform/index.ts';
import { type ActiveFault, type Damage, damageOf } from './fault-effects.ts';

export interface FaultRunnerOptions {
  readonly client: Client;
  readonly informers: InformerFactory;
  readonly clock: Clock;
  /** Makes everything be broken or whole as described. Called after each change. */
  readonly apply: (damage: Damage) => void;
  /** Kills a container of the pod as if its memory were full. Returns the container's name, if one was running. */
  readonly fillMemory: (pod: Pod) => string | undefined;
  /** These were active before the restart, and go on. See findLastingFaults. */
  readonly lastingFaults: readonly Fault[];
  readonly onError: (error: unknown) => void;
}

interface Running extends ActiveFault {
  podIps: ReadonlySet<string>;
  readonly parts: DisposableStore;
}

/** More faults at a time would only slow the network down. */
const activeMax = 100;

type Phase = NonNullable<Fault['status']>['phase'];

/** Carries out the Fault objects. Everything is repaired as soon as a Fault ends or is deleted. */
export function runFaults(options: FaultRunnerOptions): Disposable {
  const { client, informers, clock, apply, onError } = options;
  const running = new Map<string, Running>();
  const changed = () => apply(damageOf([...running.values()]));

  const write = (fault: Fault, phase: Phase, message: string) => {
    const startTime = fault.status?.startTime ?? formatTime(clock.nowMs());
    client
      .resource(faults)
      .patch(fault.metadata, { status: { phase, message, startTime } }, { subresource: 'status' })
      .catch((error: unknown) => {
        if (running.has(fault.metadata.uid)) onError(error); // otherwise the fault was deleted
      });
  };
  const stop = ({ metadata: { uid } }: Fault): boolean => {
    const found = running.get(uid);
    if (found === undefined) return false;
    running.delete(uid);
    found.parts.dispose();
    changed();
    return true;
  };
  const end = (fault: Fault, message: string) => {
    if (stop(fault)) write(fault, 'Ended', message);
  };

  const start = async (fault: Fault) => {
    const { spec, metadata } = fault;
    if (running.size >= activeMax) return write(fault, 'Failed', `at most ${activeMax} faults can be active`);
    const entry: Running = { spec, podIps: new Set(), parts: new DisposableStore() };
    running.set(metadata.uid, entry);
    const slowDown = (podIps: ReadonlySet<string>) => {
      entry.podIps = podIps;
      if (running.has(metadata.uid)) changed();
    };
    try {
      if (spec.type === 'PodMemory') return end(fault, fillMemory(await podOf(spec)));
      if (spec.type === 'PodStuck') {
        const pod = await podOf(spec);
        entry.parts.add(followStuckPod(pod, slowDown, (message) => end(fault, message)));
      }
      if (spec.type === 'CPUPressure') entry.parts.add(followStarvedPods(spec.node ?? '', slowDown));
    } catch (error) {
      if (stop(fault)) write(fault, 'Failed', messageOf(error));
      return;
    }
    if (!running.has(metadata.uid)) return entry.parts.dispose(); // it was deleted meanwhile
    if (spec.duration !== undefined)
      entry.parts.add(clock.schedule(parseDuration(spec.duration), () => end(fault, `It lasted ${spec.duration}.`)));
    changed();
    write(fault, 'Active', effectText(spec));
  };

  const podOf = ({ namespace = 'default', pod = '' }: Fault['spec']) =>
    client.resource(pods).get({ namespace, name: pod });
  const fillMemory = (pod: Pod): string => {
    const container = options.fillMemory(pod);
    if (container === undefined) throw new Error(`no container of pod "${pod.metadata.name}" is running`);
    return `Container "${container}" filled its memory and was killed.`;
  };
  /** Follows pods until it is disposed. */
  const follow = (fieldSelector: string, namespace: string, onChange: (found: readonly Pod[]) => void): Disposable => {
    const own = createInformerFactory({ client, clock, onError: (_ref, error) => onError(error) });
    const informer = own.informer(pods, { fieldSelector, ...(namespace === '' ? {} : { namespace }) });
    const tell = () => onChange(informer.lister.list());
    informer.addEventHandler({ onAdd: tell, onUpdate: tell, onDelete: tell });
    void informer.waitForSync().then(tell); // the pod may be gone already
    own.start();
    return own;
  };
  /** The program that hangs ends with its container, so the next one is well. */
  const followStuckPod = (
    pod: Pod,
    slowDown: (podIps: ReadonlySet<string>) => void,
    onEnd: (message: string) => void,
  ): Disposable => {
    const { name, namespace = '', uid } = pod.metadata;
    const ip = pod.status?.podIP;
    if (ip === undefined) throw new Error(`pod "${name}" is not running`);
    if (pod.spec.hostNetwork === true) throw new Error(`pod "${name}" uses the network of its node`);
    slowDown(new Set([ip]));
    const restarts = restartsOf(pod);
    return follow(`metadata.name=${name}`, namespace, ([now]) => {
      if (now?.metadata.uid !== uid) onEnd(`Pod "${name}" was deleted.`);
      else if (restartsOf(now) > restarts) onEnd(`Pod "${name}" was restarted, and answers again.`);
    });
  };
  /** A pod gets CPU in proportion to its request. So if somebody uses up the CPU, pods without a request starve. */
  const followStarvedPods = (node: string, slowDown: (podIps: ReadonlySet<string>) => void): Disposable =>
    follow(`spec.nodeName=${node}`, '', (found) => {
      const starved = found.filter((pod) => !requestsCpu(pod) && pod.spec.hostNetwork !== true);
      slowDown(new Set(starved.flatMap(({ status }) => status?.podIP ?? [])));
    });

  // At once, so that a stopped Machine does not boot first. One may have been deleted since it was listed.
  for (const fault of options.lastingFaults) void start(fault);
  const informer = informers.informer(faults);
  void informer.waitForSync().then(() => {
    const uids = new Set(informer.lister.list().flatMap((fault) => (isDeleted(fault) ? [] : fault.metadata.uid)));
    for (const fault of options.lastingFaults) if (!uids.has(fault.metadata.uid)) stop(fault);
  });
  const registration = informer.addEventHandler({
    onAdd(fault) {
      const phase = fault.status?.phase;
      if (phase === undefined && !isDeleted(fault)) void start(fault);
      else if (phase === 'Active' && !running.has(fault.metadata.uid))
        write(fault, 'Ended', 'The cluster was restarted, which repairs everything.');
    },
    onUpdate(_old, fault) {
      if (isDeleted(fault)) end(fault, 'It was deleted.');
    },
    onDelete: (fault) => void stop(fault),
  });
  return toDisposable(() => {
    registration.dispose();
    for (const { parts } of running.values()) parts.dispose();
    running.clear();
  });
}

/** True from the deletion on. Finalizers may keep the object for longer. */
const isDeleted = ({ metadata }: Fault) => metadata.deletionTimestamp !== undefined;

function restartsOf(pod: Pod): number {
  return (pod.status?.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0);
}

function requestsCpu({ spec }: Pod): boolean {
  return spec.containers.some(({ resources }) => quantityMilliValue(resources?.requests?.['cpu'] ?? '0') > 0);
}

/** What a fault does now, in one sentence. */
function effectText({
  type,
  node,
  peer = 'the control plane',
  component,
  pod,
  latency,
  lossPercent,
}: Fault['spec']): string {
  switch (type) {
    case 'NodeStopped':
      return `Node "${node}" has no power.`;
    case 'ComponentStopped':
      return node === undefined ? `${component} does not run.` : `${component} does not run on node "${node}".`;
    case 'NetworkCut':
      return `Nothing gets through between ${node} and ${peer}.`;
    case 'NetworkSlow':
      if (lossPercent === undefined) return `Everything between ${node} and ${peer} needs ${latency} longer.`;
      return `${lossPercent}% of the packets between ${node} and ${peer} are lost${latency === undefined ? '' : `, and the others need ${latency} longer`}.`;
    case 'CPUPressure':
      return `Pods on node "${node}" that request no CPU answer late.`;
    case 'MemoryPressure':
      return `Node "${node}" has almost no memory left.`;
    case 'DiskPressure':
      return `Node "${node}" has almost no disk space left.`;
    case 'PIDPressure':
      return `Node "${node}" can start almost no more processes.`;
    case 'PodStuck':
      return `Pod "${pod}" accepts connections and does not answer.`;
    case 'PodMemory':
      return `Pod "${pod}" has no memory left.`;
  }
}
