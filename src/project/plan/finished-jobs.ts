/** Keeps an unchanged Job, or a pod with a generated name, from running again if the cluster has no object of its name. */
import { encodeText, fieldsOf, jsonEqual, message, numberOf, objectsOf, textOf } from '../../base/index.ts';
import { hasJobCondition, type Job, type KubernetesObject, refKey, resourceRefs } from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { sha256 } from '../../platform/index.ts';
import { titleOfRef } from '../apply/index.ts';
import type { Run } from '../run/run.ts';
import type { RunItem } from './run-items.ts';

/** It is remembered from its start, because it may end and be deleted while no run looks. */
interface StartedJob {
  readonly key: string;
  readonly digest: string;
  readonly name: string;
  readonly uid: string;
  readonly hasSucceeded: boolean;
  /** A Job that is gone before this time was deleted by the user, who wants it to run again. */
  readonly goneAtMs: number;
}

const jobsTopic = 'jobs';
const jobsMax = 100;
/** Events are written in the background, so the last one of a Job may come after its deletion. */
const eventDelayMs = 1000;

/** The items that an earlier run has started as they are now, and that must not start again. Each with its object, if that is left. */
export async function findStartedJobs(
  run: Run,
  items: readonly RunItem[],
): Promise<ReadonlyMap<RunItem, KubernetesObject | undefined>> {
  const absent = items.filter((item) => isFleeting(item) && item.live === undefined);
  const known = absent.length === 0 ? [] : await recall(run);
  const started = new Map<RunItem, KubernetesObject | undefined>();
  for (const item of absent) {
    const { key, digest } = await identify(run, item);
    const job = known.find((each) => each.key === key && each.digest === digest);
    if (job === undefined) continue;
    const live = item.ref.name === '' ? await unlessGone(run.cluster.get({ ...item.ref, name: job.name })) : undefined;
    const stays = live ? !hasFailed(live) && !live.metadata.deletionTimestamp : await isDone(run, item, job);
    if (stays) started.set(item, live);
  }
  return started;
}

/** For a Job that is gone. If no run has seen its end, its events tell, as long as they last. */
async function isDone({ cluster, found, signal }: Run, { ref }: RunItem, job: StartedJob): Promise<boolean> {
  if (ref.kind === 'Pod' || job.goneAtMs > cluster.kubectl.api.nowMs()) return false;
  if (job.hasSucceeded) return true;
  const readReasons = async (): Promise<readonly unknown[]> => {
    const query = { namespace: ref.namespace ?? '', fieldSelector: `involvedObject.uid=${job.uid}` };
    return (await cluster.client.resource(resourceRefs.Event).list(query)).items.map(({ reason }) => reason);
  };
  if ((await readReasons()).includes('Completed')) return true;
  await cluster.clock.sleep(eventDelayMs, signal);
  const reasons = await readReasons();
  if (reasons.length > 0) return reasons.includes('Completed');
  const text = message(
    '{0} has been started before, and its result is unknown. It runs again only when you change its spec.',
    titleOfRef({ ...ref, name: job.name }),
  );
  found.unseen.push(text);
  return true;
}

/** Notes how far these objects of a run's items are. A failed one is forgotten, so it runs again once it is gone. */
export async function rememberJobs(
  run: Run,
  { items }: { readonly items: readonly RunItem[] },
  objects: ReadonlyMap<RunItem, KubernetesObject>,
): Promise<void> {
  const fleeting = [...objects].filter(([item]) => isFleeting(item) && !fieldsOf(item.body, 'spec')['suspend']);
  if (fleeting.length === 0) return;
  const known = await recall(run);
  const seen = await Promise.all(
    fleeting.map(async ([item, live]) => {
      const { name, uid, creationTimestamp } = live.metadata;
      const endMs = Date.parse(textOf(fieldsOf(live, 'status')['completionTime'] ?? creationTimestamp));
      const goneAtMs = endMs + (ttlSecondsOf(item) ?? 0) * 1000 || 0;
      const hasSucceeded = hasJobCondition(live as Job, 'Complete');
      return { live, job: { ...(await identify(run, item)), name, uid, hasSucceeded, goneAtMs } };
    }),
  );
  // Several manifests may have one generateName.
  const others = items.filter((item) => isFleeting(item) && item.ref.name === '' && !objects.has(item));
  const spared = await Promise.all(others.map((item) => identify(run, item)));
  const isKept = ({ key, digest }: StartedJob): boolean =>
    !seen.some(({ job }) => job.key === key) || spared.some((other) => other.key === key && other.digest === digest);
  const jobs = [...known.filter(isKept), ...seen.flatMap(({ live, job }) => (hasFailed(live) ? [] : job))];
  if (!jsonEqual(jobs, known)) await run.cluster.memory.write(run.request.root, jobsTopic, jobs.slice(-jobsMax));
}

const hasFailed = (live: KubernetesObject): boolean =>
  hasJobCondition(live as Job, 'Failed') || fieldsOf(live, 'status')['phase'] === 'Failed';

const ttlSecondsOf = ({ body }: RunItem): number | undefined =>
  numberOf(fieldsOf(body, 'spec')['ttlSecondsAfterFinished']);

function isFleeting(item: RunItem): boolean {
  const { apiVersion, kind, name } = item.ref;
  if (item.role !== 'manifest') return false;
  if (apiVersion === 'v1' && kind === 'Pod') return name === '';
  return apiVersion === 'batch/v1' && kind === 'Job' && (name === '' || ttlSecondsOf(item) !== undefined);
}

/** In a namespace that was deleted and created again, the Job's work is gone too. */
async function identify({ cluster }: Run, { ref, body }: RunItem): Promise<Pick<StartedJob, 'key' | 'digest'>> {
  const namespace = await unlessGone(
    cluster.client.resource(resourceRefs.Namespace).get({ name: ref.namespace ?? '' }),
  );
  const key = refKey({ ...ref, name: ref.name || textOf(fieldsOf(body, 'metadata')['generateName']) });
  return { key, digest: sha256(encodeText(JSON.stringify([namespace?.metadata.uid, body['spec']]))) };
}

async function recall({ cluster, request }: Run): Promise<readonly StartedJob[]> {
  return objectsOf(await cluster.memory.read(request.root, jobsTopic)).map(
    ({ key, digest, name, uid, hasSucceeded, goneAtMs }) => ({
      key: textOf(key),
      digest: textOf(digest),
      name: textOf(name),
      uid: textOf(uid),
      hasSucceeded: hasSucceeded === true,
      goneAtMs: numberOf(goneAtMs) ?? 0,
    }),
  );
}
