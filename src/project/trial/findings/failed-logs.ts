import type { PodRecord, ScenarioRecord, Weakness } from '../../../formats/messages/index.ts';
import { crashOf, type FailedLog } from '../../../why/index.ts';
import { type FindOptions, lookOnce } from '../../../why/keeper/index.ts';
import { showPath } from '../../../tools/why/index.ts';
import { containerStatusesOf } from '../../observe/workload-state.ts';
import type { TriedProject } from './tried-project.ts';

/** Node.js prints all properties of an error after its stack, and those of a database's client fill hundreds of lines. */
const logQuery = 'tailLines=1000';
const podsMax = 8;
/** Examples: `    at connect (/app/db.js:12:5)`, and `  File "/app/db.py", line 12, in connect` */
const nodeFrame = /^\s+at (?:.*\()?(?:file:\/\/)?(\/[^:]+):(\d+):\d+/;
const pythonFrame = /^\s+File "(\/[^"]+)", line (\d+)/;
const library = /\/(node_modules|site-packages|dist-packages|lib\/python[\d.]+)\//;

/** By uid: the logs of the pods that have crashed, or have not recovered. */
export async function readFailedLogs(
  cluster: FindOptions,
  project: TriedProject,
  record: ScenarioRecord,
  weaknesses: readonly Weakness[],
): Promise<ReadonlyMap<string, FailedLog>> {
  const unrecovered = weaknesses.flatMap((weakness) => (weakness.type === 'no-recovery' ? weakness.pods : []));
  const failed = record.pods.filter((pod) => crashOf(pod) !== undefined || unrecovered.includes(pod.uid));
  const logs = new Map<string, FailedLog>();
  for (const recorded of failed.slice(0, podsMax)) {
    const pod = await lookOnce(cluster, (view) => view.get('Pod', recorded.workload.namespace, recorded.name));
    if (pod?.metadata.uid !== recorded.uid) continue;
    const crashed = crashOf(recorded)?.container;
    const status =
      containerStatusesOf(pod).find(({ name, ready }) => (crashed ? name === crashed : !ready)) ??
      pod.status?.containerStatuses?.[0];
    if (status === undefined) continue;

    const isRestarted = crashed !== undefined && status.state?.running !== undefined;
    const text = await cluster.readLog(pod, status.name, `${logQuery}&previous=${isRestarted}`).catch(() => '');
    const sourceLine = await findSourceLine(project, recorded, text);
    logs.set(recorded.uid, { container: status.name, text, sourceLine });
  }
  return logs;
}

/** The innermost frame of the last stack that is in a file of the image's build context. */
async function findSourceLine(
  project: TriedProject,
  { workload }: PodRecord,
  log: string,
): Promise<string | undefined> {
  const { machine } = project;
  const lines = log.split('\n');
  const lastFrame = lines.findLastIndex((line) => nodeFrame.test(line));
  const lastStack = lines.slice(
    lines.findLastIndex((line, at) => at < lastFrame && /^\S.*Error|^Error|^error/.test(line)) + 1,
  );
  const frames = [
    ...lastStack.map((line) => nodeFrame.exec(line)),
    ...lines.toReversed().map((line) => pythonFrame.exec(line)),
  ];
  const [, path, line] = frames.find((frame) => frame && !library.test(frame[1] ?? '')) ?? [];
  const names = path?.split('/').slice(1) ?? [];
  // A Dockerfile copies the context into some folder of the image.
  for (const start of names.keys())
    for (const { context } of project.find(workload)?.builds ?? []) {
      const file = machine.files.join(context, ...names.slice(start));
      if ((await machine.files.stat(file)) !== undefined) return `${await showPath(machine, file)}:${line}`;
    }
  return undefined;
}
