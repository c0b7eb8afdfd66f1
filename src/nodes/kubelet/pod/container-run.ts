import { createSharing, decodeText } from '../../../base/index.ts';
import type { Container, ContainerUser } from '../../../kubernetes/api/index.ts';
import type { ContainerState, RuntimeService } from '../../containers/index.ts';
import type { ContainerRun } from './pod-facts.ts';

/** Kubernetes: kubecontainer.MaxContainerTerminationMessageLogLength and LogLines. */
const fallbackLogBytes = 2_048;
const fallbackLogLines = 80;

const sharedUser = createSharing<ContainerUser>();

/** One run of a container, from the runtime's state. The other arguments stand in where the runtime knows nothing. */
export function runOf(
  state: ContainerState | undefined,
  containerId: string,
  spec: Container | undefined,
  imageId: string,
  nowMs: number,
): ContainerRun {
  const user = state?.user;
  return {
    containerId,
    image: state?.image ?? spec?.image ?? '',
    imageId: state?.imageId ?? imageId,
    placeholder: state?.placeholder,
    user: user && sharedUser({ linux: { uid: user.uid, gid: user.gid, supplementalGroups: [...user.groups] } }),
    startedAtMs: state?.startedAtMs ?? nowMs,
    ...(state?.state !== 'exited'
      ? {}
      : {
          finishedAtMs: state.finishedAtMs ?? nowMs,
          exitCode: state.exitCode ?? 0,
          ...(state.reason === undefined ? {} : { reason: state.reason }),
          ...(state.message === undefined ? {} : { message: state.message }),
        }),
  };
}

/** The last lines of a container's log, for the termination message. Empty if the log is gone. */
export async function endOfLog(runtime: RuntimeService, containerId: string): Promise<string> {
  let text = '';
  try {
    const reader = runtime.readLog(containerId, { follow: false, timestamps: false, tailLines: fallbackLogLines });
    for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) text += decodeText(chunk);
  } catch {
    return '';
  }
  return text.slice(-fallbackLogBytes);
}
