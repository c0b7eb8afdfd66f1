import { createMutex } from '../../../../base/index.ts';
import { checkPort, type PortNeighbours, type Sockets } from '../../../../platform/index.ts';
import { realSockets } from '../../../../platform/real/index.ts';
import type { LessonReach } from '../../../lessons/index.ts';
import { type ClusterSession, podPath } from '../../cluster/connection/session.ts';
import { askPrometheus } from '../../views/monitoring/prometheus-services.ts';
import { readLocalPage } from './local-page.ts';
import { createPodRunner, runOnNode } from '../../cluster/connection/run-command.ts';
import { readSmallText } from './lesson-files.ts';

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
    readFile: (name) => (folder === undefined ? undefined : readSmallText(folder, name)),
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
