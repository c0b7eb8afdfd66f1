/** Runs the hooks of a release. Helm: pkg/action/hooks.go. */
import type { KubernetesList, Pod } from '../../../kubernetes/api/index.ts';
import { compareText } from '../../../base/index.ts';
import { failWith } from '../errors.ts';
import { createItems, deleteItems } from './apply.ts';
import { checkMetadata } from './check-objects.ts';
import { itemsOf } from './objects.ts';
import { hookEnd } from './readiness.ts';
import type { Cluster, Manner, Release, StoredHook } from './release.ts';
import { saveRevision } from './secret-storage.ts';
import { waitUntil, waitUntilGone } from './wait.ts';

/** The hooks of an event, in the order in which they run. */
export const hooksOf = ({ hooks = [] }: Release, event: string): readonly StoredHook[] =>
  hooks
    .filter(({ events }) => events.includes(event))
    .toSorted((a, b) => (a.weight ?? 0) - (b.weight ?? 0) || compareText(a.name, b.name));

/** Runs the hooks of an event one after another, then deletes those that ask for it. Stops at the first failure. */
export async function runHooks(cluster: Cluster, release: Release, event: string, manner: Manner): Promise<void> {
  const hooks = manner.runsHooks ? hooksOf(release, event) : [];
  const done: StoredHook[] = [];
  try {
    for (const hook of hooks) await runHook(cluster, release, hook, event, manner.timeoutMs, done);
  } finally {
    await cleanUpHooks(cluster, done, manner.timeoutMs);
  }
}

/** Runs one hook, and notes in it how that went. Adds it to `done` if it was created. */
export async function runHook(
  cluster: Cluster,
  release: Release,
  hook: StoredHook,
  event: string,
  timeoutMs: number,
  done: StoredHook[],
): Promise<void> {
  if (!hook.delete_policies?.length) hook.delete_policies = ['before-hook-creation'];
  const items = await itemsOf(cluster, hook.manifest)
    .then((all) => {
      for (const { object } of all) checkMetadata(object);
      return all;
    })
    .catch(failWith(`unable to build kubernetes object for ${event} hook ${hook.path}`));
  await deleteByPolicy(cluster, hook, 'before-hook-creation', timeoutMs);
  const started = { started_at: cluster.now() };
  hook.last_run = { ...started, phase: 'Running' };
  await saveRevision(cluster, release);
  let phase = 'Failed';
  try {
    await createItems(cluster, items, release.apply_method === 'ssa').catch(
      failWith(`warning: Hook ${event} ${hook.path} failed`),
    );
    done.push(hook);
    await waitUntil(cluster, items, timeoutMs, hookEnd);
    phase = 'Succeeded';
  } finally {
    hook.last_run = { ...started, completed_at: cluster.now(), phase };
  }
}

/** Prints the logs of hooks that ran and deletes them, as their policies say. The last one goes first. */
export async function cleanUpHooks(cluster: Cluster, done: readonly StoredHook[], timeoutMs: number): Promise<void> {
  for (const hook of done.toReversed()) {
    const policy = hook.last_run.phase === 'Succeeded' ? 'hook-succeeded' : 'hook-failed';
    // A pod that never started has no log. That must not hide how the hook went, or keep it from being deleted.
    if (hook.output_log_policies?.includes(policy)) await printLogs(cluster, hook).catch(() => undefined);
    await deleteByPolicy(cluster, hook, policy, timeoutMs);
  }
}

async function deleteByPolicy(cluster: Cluster, hook: StoredHook, policy: string, timeoutMs: number): Promise<void> {
  // Deleting a definition would delete all objects of its kind.
  if (hook.kind === 'CustomResourceDefinition' || !hook.delete_policies?.includes(policy)) return;
  const items = await itemsOf(cluster, hook.manifest);
  await deleteItems(cluster, items);
  await waitUntilGone(cluster, items, timeoutMs);
}

async function printLogs(cluster: Cluster, { kind, name, manifest }: StoredHook): Promise<void> {
  const [item] = await itemsOf(cluster, manifest);
  if (item === undefined || (kind !== 'Job' && kind !== 'Pod')) return;
  const pods = `/api/v1/namespaces/${encodeURIComponent(item.namespace)}/pods`;
  const query = kind === 'Job' ? { labelSelector: `job-name=${name}` } : { fieldSelector: `metadata.name=${name}` };
  for (const { metadata, spec } of (await cluster.api.get<KubernetesList<Pod>>(pods, { query })).items)
    for (const { name: container } of spec.containers) {
      const log = await cluster.api.text('GET', `${pods}/${metadata.name}/log`, { query: { container } });
      await cluster.tell(`level=INFO msg=${JSON.stringify(log.trimEnd())}`);
    }
}
