import { checkParameter } from '../../../../formats/index.ts';
import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { LessonReach } from '../../../lessons/index.ts';
import { openExec } from './exec-channel.ts';
import { type ClusterSession, podPath } from './session.ts';

/** Only the start of an output is read, because a program may print without end. */
const outputBytesMax = 64 * 1024;

/** Runs commands in pods. The lab records their traffic, unless they are those of a check. */
export function createPodRunner(
  { transport }: Pick<ClusterSession, 'transport'>,
  isCheck = false,
): LessonReach['runInPod'] {
  return (namespace, pod, command, container) => {
    const query = new URLSearchParams({ stdout: 'true', ...(container !== undefined && { container }) });
    if (isCheck) query.set(checkParameter, 'true');
    for (const word of command) query.append('command', word);
    return readExec(transport, `${podPath({ namespace, name: pod })}/exec?${query}`);
  };
}

/** Runs a line of sh as `ssh` does. Resolves with its output and errors. Rejects with them if it fails. */
export function runOnNode(
  { transport }: Pick<ClusterSession, 'transport'>,
  node: string,
  line: string,
  secondsMax = 60,
  isCheck = false,
): Promise<string> {
  const { group, version, resource } = resourceRefs.Machine;
  const command = `timeout ${secondsMax} bash -c '${line.replaceAll("'", "'\\''")}'`;
  const query = new URLSearchParams({ command, stdout: 'true', stderr: 'true', [checkParameter]: String(isCheck) });
  return readExec(transport, `/apis/${group}/${version}/${resource}/${encodeURIComponent(node)}/exec?${query}`);
}

function readExec(transport: ClusterSession['transport'], execPath: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const output: Uint8Array[] = [];
    let length = 0;
    openExec(transport, execPath, {
      onOutput(bytes) {
        if (length <= outputBytesMax) output.push(bytes);
        length += bytes.length;
      },
      onClose(message, exitCode) {
        const text = Buffer.concat(output).toString('utf8');
        if (exitCode === 0) resolve(text);
        else reject(new Error(`${text.slice(-500)}${message ?? ''}`));
      },
    }).catch(reject);
  });
}
