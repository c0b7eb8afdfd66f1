import { message } from '../../base/index.ts';
import type { AppliedObject } from '../../formats/messages/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import { ignoring } from '../../kubernetes/client/index.ts';
import { recordOf } from '../../tools/kubectl/index.ts';
import { inWriteOrder, titleOfRef } from '../apply/index.ts';
import { unusedNames } from './unused-names.ts';
import { findApplied } from '../plan/leftovers.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import type { Run } from '../run/run.ts';
import { deleteCommand } from '../run/commands.ts';
import { forgetSources } from './record-sources.ts';

/** Deletes objects by their uids, so that a namesake that has come meanwhile stays. */
export async function deleteObjects(run: Run, refs: readonly ObjectRef[]): Promise<void> {
  const { cluster } = run;
  for (const { ref } of inWriteOrder(refs.map((ref) => ({ ref, body: { kind: ref.kind } }))).toReversed()) {
    run.signal.throwIfAborted();
    run.onEvent({ type: 'step', title: message('Deleting {0}', titleOfRef(ref)), command: deleteCommand(ref) });
    const options = { propagationPolicy: 'Background', preconditions: { uid: ref.uid ?? '' } } as const;
    await ignoring(
      ['NotFound', 'Conflict'],
      cluster.client.resource(await cluster.resourceOf(ref)).delete(ref, options),
    );
  }
  await forgetSources(
    run,
    refs.map((ref) => recordOf(ref)),
  );
}

/** Deletes the earlier versions of generated ConfigMaps and Secrets, once nothing names them. */
export async function removeSuperseded(run: Run, { leftovers: { superseded } }: RunPlan): Promise<void> {
  const { cluster } = run;
  const unused: AppliedObject[] = [];
  for (const namespace of new Set(superseded.map((object) => object.namespace))) {
    const own = superseded.filter((object) => object.namespace === namespace);
    const names = await unusedNames(
      (path) => cluster.kubectl.api.text('GET', path),
      own.map(({ name }) => name),
      namespace,
    );
    unused.push(...own.filter(({ name }) => names.includes(name)));
  }

  const refs = await Promise.all(unused.map((object) => findApplied(run, object)));
  await deleteObjects(
    run,
    refs.filter((ref) => ref !== undefined),
  );
  await forgetSources(
    run,
    unused.filter((_, at) => refs[at] === undefined),
  );
}
