import { type Message, message } from '../../base/index.ts';
import { hasBuildSuffix } from '../../formats/index.ts';
import {
  controllerOf,
  type ObjectRef,
  type Pod,
  resourceRefs,
  selectorOfMap,
  type Service,
} from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { placeholdersOf, portNumberIn } from '../../why/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import { cancelRun, type Run } from '../run/run.ts';
import { timeoutOf } from './await-app.ts';
import { describePlaceholders } from './placeholders.ts';
import type { WorkloadState } from './workload-state.ts';

/** The ports of a workload to which a Service sends requests. */
interface Backend {
  readonly service: ObjectRef;
  readonly workload: ObjectRef;
  readonly pods: readonly Pod[];
  readonly ports: readonly number[];
}

/** From its start, a program gets so long to open a port. */
const silentMsMax = 60_000;
/** The same for one that has opened only other ports. */
const elsewhereMsMax = 10_000;
const pollMs = 250;

/**
 * A pod without a probe is ready before it listens. This waits until each Service of the project's own images has a port
 * that answers, and resolves with a warning for those that are still closed. A catalog image may lack ports of its original.
 */
export async function awaitPorts(
  run: Run,
  plan: RunPlan,
  states: readonly WorkloadState[],
): Promise<readonly Message[]> {
  const { lab, signal, outdated = signal } = run;
  const stop = AbortSignal.any([signal, outdated]);
  const beginMs = lab.clock.elapsedMs();
  const warnings: Message[] = [];
  const untold = [...describePlaceholders(states)];
  for (const { service, workload, pods, ports } of states.flatMap((state) => backendsOf(plan, state))) {
    const startsMs = pods.flatMap(({ status }) =>
      (status?.containerStatuses ?? []).map(({ state }) => Date.parse(state?.running?.startedAt ?? '') || 0),
    );
    const startMs = lab.clock.elapsedMs() - Math.max(0, lab.kubectl.api.nowMs() - Math.max(...startsMs));
    const isOver = (open: readonly number[]): boolean =>
      ports.some((port) => open.includes(port)) ||
      lab.clock.elapsedMs() - startMs >= (open.length === 0 ? silentMsMax : elsewhereMsMax) ||
      lab.clock.elapsedMs() - beginMs >= (timeoutOf(run) || Infinity);

    let open = await readOpenPorts(run, pods);
    if (open !== undefined && !isOver(open)) {
      // The program may be waiting for one of them.
      for (const text of untold.splice(0)) run.onEvent({ type: 'note', text });
      run.onEvent({
        type: 'step',
        title: message('Waiting until {0} listens on port {1}', titleOfRef(workload), ports.join(', ')),
      });
    }
    for (; open !== undefined && !isOver(open); open = await readOpenPorts(run, pods)) {
      await lab.clock.sleep(pollMs, stop);
      if (stop.aborted) cancelRun();
    }

    const closed = ports.filter((port) => open?.includes(port) === false);
    if (closed.length > 0)
      warnings.push(
        message(
          '{0} sends requests to port {1}, where {2} does not listen. Check the targetPort, and that the program listens on 0.0.0.0.',
          titleOfRef(service),
          closed.join(', '),
          titleOfRef(workload),
        ),
      );
  }
  return warnings;
}

function backendsOf({ items }: RunPlan, { ref: workload, pods }: WorkloadState): readonly Backend[] {
  const [pod] = pods;
  if (pod?.status?.phase !== 'Running' || placeholdersOf(pod).length > 0) return [];
  const { containers } = pod.spec;
  if (!containers.some(({ image = '' }) => hasBuildSuffix(image))) return [];
  return items.flatMap(({ ref: service, body, role }) => {
    if (service.kind !== 'Service' || role !== 'manifest' || service.namespace !== workload.namespace) return [];
    const { selector, ports: all } = (body as unknown as Partial<Service>).spec ?? {};
    if (Object.keys(selector ?? {}).length === 0 || !selectorOfMap(selector ?? {}).matches(pod.metadata.labels))
      return [];
    const ports = (all ?? []).flatMap(({ protocol, port, targetPort }) =>
      (protocol ?? 'TCP') === 'TCP' ? containers.flatMap((each) => portNumberIn(each, targetPort || port) ?? []) : [],
    );
    return ports.length === 0 ? [] : { service, workload, pods, ports: [...new Set(ports)] };
  });
}

/** Undefined if the lab has no record of these pods. */
async function readOpenPorts({ lab }: Run, [pod]: readonly Pod[]): Promise<readonly number[] | undefined> {
  const name = pod === undefined ? '' : (controllerOf(pod) ?? pod.metadata).uid;
  return (await unlessGone(lab.client.resource(resourceRefs.AccessReport).get({ name })))?.spec.openPorts;
}
