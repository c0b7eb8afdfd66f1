/** Keeps an unchanged Job from running again if the lab has no object to compare it with. */
import { encodeText, fieldsOf, jsonEqual, numberOf, objectsOf, textOf } from '../../../../base/index.ts';
import { refKey, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { sha256 } from '../../../../platform/index.ts';
import type { Run } from '../run.ts';
import type { RunMemory } from '../run-memory.ts';
import type { RunItem } from './run-items.ts';

/** Where a project's finished Jobs are remembered. */
export interface JobMemory {
  readonly memory: RunMemory;
  readonly folder: string;
}

interface FinishedJob {
  readonly key: string;
  readonly digest: string;
  /** A Job that is gone before this time was deleted by the user, who wants it to run again. */
  readonly goneAtMs: number;
}

const topic = 'jobs';
const jobsMax = 100;

/** The Jobs that have succeeded as they are now, and have then been deleted by their TTL or have a generated name. */
export async function findFinishedJobs(
  run: Run,
  items: readonly RunItem[],
  memory: JobMemory,
): Promise<ReadonlySet<RunItem>> {
  const absent = items.filter((item) => isFleeting(item) && item.live === undefined);
  const known = absent.length === 0 ? [] : await recall(memory);
  const nowMs = run.lab.kubectl.api.nowMs();
  const finished = new Set<RunItem>();
  for (const item of absent) {
    const { key, digest } = await identify(run, item);
    if (known.some((job) => job.key === key && job.digest === digest && job.goneAtMs <= nowMs)) finished.add(item);
  }
  return finished;
}

/** Call it when all Jobs of a run have succeeded. */
export async function rememberFinishedJobs(run: Run, items: readonly RunItem[], memory: JobMemory): Promise<void> {
  const fleeting = items.filter((item) => isFleeting(item) && fieldsOf(item.body, 'spec')['suspend'] !== true);
  if (fleeting.length === 0) return;
  const known = await recall(memory);
  let jobs = known;
  for (const item of fleeting) {
    const { key, digest } = await identify(run, item);
    if (known.some((job) => job.key === key && job.digest === digest) && item.live !== undefined) continue;
    const live = item.ref.name === '' ? undefined : await unlessGone(run.lab.get(item.ref));
    const endMs = Date.parse(textOf(fieldsOf(live, 'status')['completionTime']));
    const job = { key, digest, goneAtMs: endMs + (ttlSecondsOf(item) ?? 0) * 1000 || 0 };
    jobs = [...jobs.filter((other) => other.key !== key), job];
  }
  if (!jsonEqual(jobs, known)) await memory.memory.write(memory.folder, topic, jobs.slice(-jobsMax));
}

const ttlSecondsOf = ({ body }: RunItem): number | undefined =>
  numberOf(fieldsOf(body, 'spec')['ttlSecondsAfterFinished']);

const isFleeting = (item: RunItem): boolean =>
  item.role === 'manifest' &&
  item.ref.apiVersion === 'batch/v1' &&
  item.ref.kind === 'Job' &&
  (item.ref.name === '' || ttlSecondsOf(item) !== undefined);

/** In a namespace that was deleted and created again, the Job's work is gone too. */
async function identify({ lab }: Run, { ref, body }: RunItem): Promise<Omit<FinishedJob, 'goneAtMs'>> {
  const namespace = await unlessGone(lab.client.resource(resourceRefs.Namespace).get({ name: ref.namespace ?? '' }));
  const key = refKey({ ...ref, name: ref.name || textOf(fieldsOf(body, 'metadata')['generateName']) });
  return { key, digest: sha256(encodeText(JSON.stringify([namespace?.metadata.uid, body['spec']]))) };
}

async function recall({ memory, folder }: JobMemory): Promise<readonly FinishedJob[]> {
  return objectsOf(await memory.read(folder, topic)).map(({ key, digest, goneAtMs }) => ({
    key: textOf(key),
    digest: textOf(digest),
    goneAtMs: numberOf(goneAtMs) ?? 0,
  }));
}
