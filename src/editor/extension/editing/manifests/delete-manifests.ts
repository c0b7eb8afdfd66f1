import path from 'node:path';
import { mapConcurrently, messageOf, say } from '../../../../base/index.ts';
import { isRecordOf, type ProjectSource, resourceOfRecord } from '../../../../formats/messages/index.ts';
import { apiVersionOf, hasReason, type KubernetesObject, type ObjectRef } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { isAsRecorded } from '../../../../tools/kubectl/index.ts';
import { describeDeleteLosses, inWriteOrder } from '../../../../project/apply/index.ts';
import { readUnseen } from '../../../../project/apply/send/index.ts';
import { type ClusterSession, nameIn } from '../../cluster/connection/session.ts';
import { afterAsking } from '../../cluster/other-cluster/confirm.ts';
import { t } from '../../ui/l10n.ts';
import { showError, showInformation } from '../../ui/notifications.ts';
import { tell } from '../../ui/short-notices.ts';
import { refOfFile, usualNamespace } from '../documents/manifest-ref.ts';
import { listTitles, type ManifestInFile, titleOf } from './manifest-in-file.ts';
import { itemOfFile, kubectlNameOf } from './plan-items.ts';
import { readAppliedSources } from './record-applied-files.ts';

/** Beside the losses, a dialog has room for so many objects. */
const listedBesideLossesMax = 10;
const readsMax = 16;

/** An object that Delete takes. */
interface Doomed {
  readonly ref: ObjectRef;
  readonly title: string;
  /** Why its manifest can't be read. */
  readonly problem?: string | undefined;
}

/**
 * Asks the user, and then deletes the objects that exist, in the reverse order of an apply. wholeTargets: what these have
 * applied earlier goes too, such as a generated ConfigMap with an older name.
 */
export async function deleteManifests(
  asking: ClusterSession,
  files: readonly ManifestInFile[],
  wholeTargets: readonly ProjectSource[],
): Promise<void> {
  const named = files.map(itemOfFile).map(
    ({ file, body, problem }): Doomed => ({
      ref: refOfFile(file, asking),
      title: titleOf(file),
      problem: body === undefined ? problem : undefined,
    }),
  );
  const isGone = await mapConcurrently(named, readsMax, ({ ref, problem }) => isMissing(asking, ref, problem));
  // No file shows the earlier ones, so they must not be cut off the list.
  const doomed = [...(await appliedEarlier(asking, wholeTargets, named)), ...named.filter((_, at) => !isGone[at])];
  const [first] = doomed;
  if (first === undefined) return void showInformation(t('Nothing to delete: these objects are not in the cluster.'));

  const message = doomed.length === 1 ? t('Delete {0}?', first.title) : t('Delete {0} objects?', doomed.length);
  const losses = await sayDeleteLosses(
    asking,
    doomed.map(({ ref }) => ref),
  );
  const list = listTitles(doomed, losses.length > 0 ? listedBesideLossesMax : undefined);
  const detail = [losses.join('\n'), list].filter(Boolean).join('\n\n');

  const done: string[] = [];
  await afterAsking(asking, { message, detail, yes: t('Delete') }, async (session) => {
    const items = doomed.map((each) => ({ ...each, body: { kind: each.ref.kind } }));
    for (const { ref, title, problem } of inWriteOrder(items).toReversed())
      try {
        if (problem !== undefined) throw new Error(problem);
        const resource = await session.resourceOf(ref);
        const place = nameIn(session, resource, ref);
        await unlessGone(session.client.resource(resource).delete(place, { propagationPolicy: 'Background' }));
        done.push(kubectlNameOf({ manifest: { header: ref } }));
      } catch (error) {
        void showError(`${title}: ${messageOf(error)}`);
      }
  });
  if (done.length > 0) tell(t('Deleted {0}', done.join(', ')));
}

const readLive = async (session: ClusterSession, ref: ObjectRef): Promise<KubernetesObject> =>
  readUnseen(session, await session.resourceOf(ref), ref);

/** A user who may not read an object may still delete it. */
async function isMissing(session: ClusterSession, ref: ObjectRef, problem: string | undefined): Promise<boolean> {
  if (problem !== undefined || ref.name === '') return false;
  return readLive(session, ref).then(
    () => false,
    (error: unknown) => hasReason(error, 'NotFound'),
  );
}

/** The live objects that the lab has recorded for these targets, and that are not among the named ones. */
async function appliedEarlier(
  session: ClusterSession,
  targets: readonly ProjectSource[],
  named: readonly Doomed[],
): Promise<readonly Doomed[]> {
  if (targets.length === 0) return [];
  const isTarget = ({ type, folder, namespace }: ProjectSource): boolean =>
    targets.some(
      (target) =>
        target.type === type &&
        path.relative(target.folder, folder) === '' &&
        usualNamespace({ source: target }, session) === namespace,
    );
  const found = (await readAppliedSources(session))
    .flatMap(({ source, objects }) => (isTarget(source) ? objects : []))
    .filter((record) => !named.some(({ ref }) => isRecordOf(record, ref)))
    .flatMap((record) => {
      const { kind, name, namespace } = record;
      const resource = resourceOfRecord(session.discovery.resources, record);
      if (resource === undefined) return [];
      return { record, ref: { apiVersion: apiVersionOf(resource), kind, name, ...(namespace && { namespace }) } };
    });
  const areOwn = await mapConcurrently(found, readsMax, async ({ record, ref }) => {
    const live = await readLive(session, ref).catch(() => undefined);
    return live !== undefined && isAsRecorded(record, live);
  });
  return found.filter((_, at) => areOwn[at]).map(({ ref }) => ({ ref, title: `${ref.kind} ${ref.name}` }));
}

/** The lines of a question that name the Namespaces and claims that go with these objects. */
export async function sayDeleteLosses(session: ClusterSession, refs: readonly ObjectRef[]): Promise<readonly string[]> {
  return (await describeDeleteLosses(session, refs)).map((line) => say(line, t));
}
