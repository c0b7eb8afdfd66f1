import { podCondition, podStatusText } from '../../../kubernetes/api/index.ts';
import { endOfLog } from '../pod/container-run.ts';
import type { PodDriver } from '../pod/pod-driver.ts';
import type { FilePod } from './file-pods.ts';

/** How the pod of a manifest is doing, for those who can't ask the API server. */
export interface FilePodState {
  readonly file: string;
  readonly name: string;
  readonly namespace: string;
  readonly state: 'Running' | 'Waiting' | 'Failed';
  /** Such as CrashLoopBackOff, FailedMount or NoMirrorPod. Empty if all is well. */
  readonly reason: string;
  /** After a crash, the last line of the container's log. */
  readonly message: string;
}

type Verdict = readonly [state: FilePodState['state'], reason: string, message: string];

const harmlessReasons = new Set(['ContainerCreating', 'PodInitializing', 'WaitingForTrust']);

/** `driver` runs the pod that has this name now, which may be that of an earlier manifest. */
export async function filePodState(
  { file, pod }: FilePod,
  driver: PodDriver | undefined,
  mirrorRefusal: string | undefined,
): Promise<FilePodState> {
  const { name, namespace = '', uid } = pod.metadata;
  const [state, reason, message]: Verdict =
    driver?.pod.metadata.uid === uid
      ? await verdictOf(driver)
      : ['Waiting', 'Terminating', 'the previous pod with this name is still ending'];
  if (state === 'Running' && mirrorRefusal)
    return { file, name, namespace, state, reason: 'NoMirrorPod', message: mirrorRefusal };
  return { file, name, namespace, state, reason, message };
}

async function verdictOf({ pod, worker, volumes, context }: PodDriver): Promise<Verdict> {
  const { reason, message = '', initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  if (reason !== undefined) return ['Failed', reason, message];
  if (volumes.failure !== undefined) return ['Failed', 'FailedMount', volumes.failure];
  const unfinished = initContainerStatuses.filter(({ state }) => state?.terminated?.exitCode !== 0);
  const down = [...unfinished, ...containerStatuses].find(({ state }) => state?.running === undefined);
  if (down === undefined) {
    const ready = podCondition(pod, 'Ready');
    return ready ? ['Running', ready.reason ?? '', ready.message ?? ''] : ['Waiting', 'ContainerCreating', ''];
  }
  const { waiting } = down.state ?? {};
  if (waiting?.reason !== undefined && waiting.reason !== 'CrashLoopBackOff')
    return [harmlessReasons.has(waiting.reason) ? 'Waiting' : 'Failed', waiting.reason, waiting.message ?? ''];
  const run = worker.container(down.name)?.newestRun;
  const output = run?.message || (await endOfLog(context.runtime, run?.containerId ?? ''));
  return ['Failed', podStatusText(pod), output.trimEnd().split('\n').at(-1) ?? ''];
}
