import { apiVersionOf, hasReason } from '../../../../kubernetes/api/index.ts';
import { throwUnlessIgnored, throwWithSource } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { type DryRun, dryRunNotes, resourceKind } from '../../printers/name.ts';
import type { NamedTarget, Targets } from '../../resources/select.ts';
import { deleteObject, type Propagation } from '../../server/write-objects.ts';
import { followObject, longestWaitMs } from '../../server/follow.ts';

/** How objects are deleted. */
export interface DeleteOptions {
  /** Below 0: each object keeps its own grace period. */
  readonly gracePeriodSeconds: number;
  readonly propagation: Propagation;
  readonly dryRun: DryRun;
  readonly ignoreNotFound: boolean;
  /** How long to wait until the objects are gone. 0: without limit; undefined: don't wait. */
  readonly waitMs: number | undefined;
  readonly onlyNames: boolean;
  /** Says if the user has agreed to delete this object. Others are kept. */
  isWanted?(target: NamedTarget): boolean;
}

/** How messages name the object: `pod "web"` or `pod/web`. */
export const titleOf = ({ mapping, name }: NamedTarget, separator: '/' | ' '): string =>
  `${resourceKind(apiVersionOf(mapping), mapping.kind)}${separator}${separator === '/' ? name : JSON.stringify(name)}`;

/** What follows the word "deleted", since kubectl 1.34. */
export const fromNamespace = ({ mapping, namespace }: Pick<NamedTarget, 'mapping' | 'namespace'>): string =>
  mapping.namespaced ? ` from ${namespace} namespace` : '';

/** Deletes and prints the targets, and waits until they are gone. Kubernetes: kubectl/pkg/cmd/delete, DeleteResult. */
export async function deleteTargets(
  kubectl: Kubectl,
  visitNames: Targets['visitNames'],
  options: DeleteOptions,
): Promise<void> {
  const { gracePeriodSeconds, propagation, dryRun } = options;
  const done = gracePeriodSeconds === 0 ? 'force deleted' : 'deleted';
  const deleted: { readonly target: NamedTarget; readonly uid: string | undefined }[] = [];
  let hasWarned = !kubectl.isNamespaceGiven;
  try {
    await visitNames(async (target) => {
      if (options.isWanted?.(target) === false) return;
      if (!hasWarned && !target.mapping.namespaced) {
        hasWarned = true;
        await kubectl.warn('deleting cluster-scoped resources, not scoped to the provided namespace');
      }
      const entry = { target, uid: undefined as string | undefined };
      deleted.push(entry);
      if (dryRun !== 'client')
        entry.uid = await deleteObject(kubectl, target, gracePeriodSeconds, propagation, dryRun).catch(
          throwWithSource('deleting', target.source),
        );
      const line = `${titleOf(target, ' ')} ${done}${fromNamespace(target)}${dryRunNotes[dryRun]}`;
      await kubectl.print(options.onlyNames ? titleOf(target, '/') : line);
    });
  } catch (error) {
    throwUnlessIgnored(error, options.ignoreNotFound);
  }
  if (deleted.length === 0) return kubectl.print('No resources found');
  if (options.waitMs === undefined || dryRun !== 'none') return;
  const endMs = kubectl.machine.clock.nowMs() + (options.waitMs || longestWaitMs);
  try {
    for (const { target, uid } of deleted)
      await followObject(
        kubectl,
        target,
        endMs,
        (object) => object === undefined || (uid !== undefined && object.metadata.uid !== uid),
      );
  } catch (error) {
    // A user who may delete objects but not read them can't wait for their end.
    if (!hasReason(error, 'Forbidden', 'MethodNotAllowed')) throw error;
  }
}
