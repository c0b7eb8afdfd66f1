// A learner applies a wrong value, corrects the file, and applies it again. What was made from the wrong value may stay.
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Action } from '../../../../src/editor/extension/course/player/learner-script.ts';
import { act, type Desk, isDone } from '../../../../src/editor/extension/course/player/player.ts';
import { type KubernetesObject, type ResourceRef, resourceRefs } from '../../../../src/kubernetes/api/index.ts';
import type { Client } from '../../../../src/kubernetes/client/index.ts';
import { type Mutant, mutantsOf } from './mutants.ts';
import { editsYaml, readManifests, writeManifests } from './sweep-lesson.ts';

/** The wrong value stays applied so long. */
const wrongMs = 10_000;
/** After a tick, the controllers get so long to replace what has the wrong value. */
const replacementMs = 45_000;
/** A wrong name or label makes other objects, or none. `lesson-mutations` tries those. */
const identifyingKeys = new Set(['name', 'namespace', 'labels', 'selector', 'matchLabels', 'kind', 'apiVersion']);
/** The kinds that controllers make from a template. */
const products: readonly ResourceRef<KubernetesObject>[] = [
  resourceRefs.Pod,
  resourceRefs.PersistentVolumeClaim,
  resourceRefs.Job,
];

/** A wrong value that the learner applies before the solution of a step. */
export interface Correction {
  readonly id: string;
  readonly stepId: string;
  readonly objects: Mutant['objects'];
  /** Such as `storage=2Gi`. Undefined if the solution's own objects have such a field too. */
  readonly field: string | undefined;
}

/** Runs `solve`, and returns a correction for each value that it has written into the step's manifest. */
export async function findCorrections(
  desk: Desk,
  actions: readonly Action[],
  solve: () => Promise<void>,
): Promise<readonly Correction[]> {
  const stepId = desk.sessions[0].state.step.id;
  const file = splitAtApply(desk, actions)?.file;
  const given = file === undefined ? [] : readManifests(file);
  await solve();
  if (file === undefined) return [];

  const rightFields = new Set((await listProducts(desk.client)).flatMap((object) => fieldsIn(object.spec)));
  return mutantsOf(readManifests(file), given)
    .filter((mutant) => mutant.value !== undefined && !mutant.path?.some((key) => identifyingKeys.has(String(key))))
    .map(({ id, objects, path: keys, value }) => {
      const field = `${keys?.findLast((key) => typeof key === 'string')}=${value}`;
      return { id: `${stepId}: correct ${id}`, stepId, objects, field: rightFields.has(field) ? undefined : field };
    });
}

/**
 * Plays a solution with the wrong value first, and ignores all errors. False if the value needs no correction, because
 * the step has passed with it. If the API server refuses the change, the learner deletes the file's objects.
 */
export async function playCorrection(desk: Desk, actions: readonly Action[], wrong: Correction): Promise<boolean> {
  const parts = splitAtApply(desk, actions);
  if (parts === undefined) throw new Error(`${wrong.id}: the step applies no manifest`);
  const { file, before, apply, after } = parts;
  const succeeds = (action: Action): Promise<boolean> =>
    act(desk, [action], []).then(
      () => true,
      () => false,
    );

  for (const action of before) await succeeds(action);
  const solution = await readFile(file, 'utf8');
  writeManifests(file, wrong.objects);
  await succeeds({ run: apply });
  await desk.waiter.sleep(wrongMs);
  const needsCorrection = !isDone(desk.sessions[0].state);

  await writeFile(file, solution);
  if (!(await succeeds({ run: apply }))) {
    await succeeds({ run: apply.replace(applying, 'kubectl delete --ignore-not-found ') });
    await succeeds({ run: apply });
  }
  for (const action of after) await succeeds(action);
  return needsCorrection;
}

/** The objects that keep the wrong value, such as `PersistentVolumeClaim/data-db-0`. */
export async function findLeftovers({ client, waiter }: Desk, { field }: Correction): Promise<readonly string[]> {
  const find = async (): Promise<readonly string[]> =>
    (await listProducts(client))
      .filter((object) => field !== undefined && fieldsIn(object.spec).includes(field))
      .map(({ kind, metadata }) => `${kind}/${metadata.name}`);
  if ((await find()).length > 0) await waiter.sleep(replacementMs);
  return find();
}

const applying = /^kubectl apply /;

/** The actions around the `kubectl apply` that follows the last edit of a manifest. */
function splitAtApply(
  { folder }: Desk,
  actions: readonly Action[],
): { file: string; before: readonly Action[]; apply: string; after: readonly Action[] } | undefined {
  const edit = actions.findLast(editsYaml);
  if (edit === undefined) return undefined;
  const at = actions.findIndex((one, index) => index > actions.indexOf(edit) && 'run' in one && applying.test(one.run));
  const apply = actions[at];
  if (apply === undefined || !('run' in apply)) return undefined;
  const file = path.join(folder, edit.file);
  return { file, before: actions.slice(0, at), apply: apply.run, after: actions.slice(at + 1) };
}

async function listProducts(client: Client): Promise<readonly (KubernetesObject & { spec?: unknown })[]> {
  const lists = await Promise.all(
    products.map(async (ref) => (await client.resource(ref).list()).items.map((one) => ({ ...one, kind: ref.kind }))),
  );
  return lists.flat().filter(({ metadata }) => metadata.namespace !== 'kube-system' && !metadata.deletionTimestamp);
}

/** Each scalar as `key=value`. The items of a list have the list's key. */
function fieldsIn(value: unknown, key = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsIn(item, key));
  if (typeof value !== 'object' || value === null) return [`${key}=${value}`];
  return Object.entries(value).flatMap(([name, child]) => fieldsIn(child, name));
}
