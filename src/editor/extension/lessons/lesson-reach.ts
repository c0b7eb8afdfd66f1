import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { createMutex } from '../../../base/index.ts';
import { checkParameter, decodeTextFile } from '../../../formats/index.ts';
import { resourceRefs } from '../../../kubernetes/api/index.ts';
import { checkPort, type PortNeighbours, type Sockets } from '../../../platform/index.ts';
import { realSockets } from '../../../platform/real/index.ts';
import type { LessonReach } from '../../lessons/index.ts';
import { openExec } from '../connection/exec-channel.ts';
import { type ClusterSession, podPath } from '../connection/session.ts';
import { askPrometheus } from '../monitoring/prometheus-services.ts';
import { readLocalPage } from './local-page.ts';

/** Checks read only the start of an answer, in bytes: a server may send without end. */
const answerBytesMax = 64 * 1024;
/** Two probes of one port would each take the other for its holder. */
const probeMutex = createMutex();
/** A lesson avoids a port whoever has it. */
const anyHolder: PortNeighbours = { hasPrivilegedPorts: false, findLab: async () => undefined };

/** How the checks of a lesson reach logs, pages on this machine, Prometheus, programs in pods, and the files of `folder`. */
export function createLessonReach(
  { transport, clock }: Pick<ClusterSession, 'transport' | 'clock'>,
  folder?: string,
  sockets: Sockets = realSockets,
): LessonReach {
  return {
    readFile(name) {
      if (folder === undefined) return undefined;
      try {
        const file = path.join(folder, name);
        const stats = statSync(file);
        return stats.isFile() && stats.size <= answerBytesMax ? decodeTextFile(readFileSync(file), name) : undefined;
      } catch {
        return undefined; // deleted, or in another encoding
      }
    },
    async readLog(namespace, pod, sinceTime, container) {
      const since = sinceTime === undefined ? '' : `&sinceTime=${encodeURIComponent(sinceTime)}`;
      return String(
        await transport.get(
          `${podPath({ namespace, name: pod })}/log?container=${container}&timestamps=true${since}`,
          '*/*',
        ),
      );
    },
    readPage: (url) => readLocalPage({ clock, sockets }, url, answerBytesMax),
    isPortFree: (port) => probeMutex(async () => (await checkPort(sockets, anyHolder, port)) === undefined),
    async countSeries(namespace, query) {
      const service = { namespace, name: 'prometheus', port: 9090 };
      const answer = await askPrometheus(transport, service, 'query', `query=${encodeURIComponent(query)}`);
      return (JSON.parse(answer) as { readonly data: { readonly result: readonly unknown[] } }).data.result.length;
    },
    runInPod: createPodRunner({ transport }, true),
    runOnNode: (node, line, secondsMax) => runOnNode({ transport }, node, line, secondsMax, true),
  };
}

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
        if (length <= answerBytesMax) output.push(bytes);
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
