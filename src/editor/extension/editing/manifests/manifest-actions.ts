import path from 'node:path';
import * as vscode from 'vscode';
import { hasReason } from '../../../../kubernetes/api/index.ts';
import { messageOf, sayError } from '../../../../base/index.ts';
import { missingNamespaceIn } from '../../../language/index.ts';
import { type ClusterSession, nameIn } from '../../cluster/connection/session.ts';
import type { LanguageService } from '../language/language-service.ts';
import { afterAsking } from '../../cluster/other-cluster/confirm.ts';
import { agrees } from '../../ui/ask.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import type { Texts } from '../../ui/read-only-texts.ts';
import { OnlyInLab } from '../../ui/report-errors.ts';
import { tell } from '../../ui/short-notices.ts';
import { rememberAppliedFile } from './applied-files.ts';
import { type ApplyOutcome, tellOutcomes } from './apply-outcomes.ts';
import type { ApplyProblems } from './apply-problems.ts';
import { createNamespace } from '../../cluster/apply/create-namespace.ts';
import { isOfLesson } from '../documents/file-namespace.ts';
import { installKind, missingAddOn } from '../../cluster/apply/install-kind.ts';
import { type ManifestInFile, nameOrPlace, refOfFile, titleOf } from './manifest-in-file.ts';
import { type NamedTarget, targetOf } from './manifest-target.ts';
import { conflictDetail } from './conflict-detail.ts';
import { awaitedObject, type RefusedManifests } from './refused-manifests.ts';
import { recordAppliedFiles } from './record-applied-files.ts';
import {
  isOwnershipConflict,
  sendManifest,
  type SendOptions,
  type SentManifest,
} from '../../cluster/apply/send-manifest.ts';
import { whenApplied } from '../../cluster/apply/when-applied.ts';
import { hideErrorToasts, showError } from '../../ui/notifications.ts';
import { requireTrust } from '../../ui/require-trust.ts';

/** A dialog has room for so many objects. */
const listedMax = 20;

export interface ManifestActions {
  /**
   * Applies manifests as `kubectl apply` does, in the order of the files. Shows the results. Errors become problems on
   * their lines.
   */
  apply(
    session: ClusterSession,
    manifests: readonly ManifestInFile[],
    options?: ApplyOptions,
  ): Promise<readonly ApplyOutcome[]>;
  /** Shows in one diff what an apply of the manifests would change. Uses dry runs. */
  diff(session: ClusterSession, ...manifests: readonly ManifestInFile[]): Promise<void>;
  /** Asks the user, and then deletes the objects, the last one first. */
  remove(session: ClusterSession, manifests: readonly ManifestInFile[]): Promise<void>;
}

export interface ApplyOptions extends Pick<SendOptions, 'replacesBuilds'> {
  /** Also takes fields that other managers own, without asking. */
  readonly force?: boolean;
  /** Runs before anything is changed. On another cluster, it runs after the user has agreed to send the manifests. */
  readonly review?: () => Promise<Review>;
}

/** Whether to go on with an apply. A remedy sends its manifest in another way. If it fails, the apply stops. */
export type Review =
  { readonly type: 'cancel' } | { readonly type: 'apply'; readonly remedies: ReadonlyMap<ManifestInFile, Send> };

/** Sends one manifest. */
export type Send = (
  session: ClusterSession,
  target: NamedTarget,
  options: SendOptions,
  command: string,
) => Promise<Pick<SentManifest, 'result' | 'warning'>>;

/**
 * Creates the actions. They report errors to `problems` and `refused`, and show a diff with `texts`.
 * warnOfOutage tells the user if etcd has no quorum, and then returns true.
 */
export function createManifestActions(
  language: LanguageService,
  problems: ApplyProblems,
  refused: RefusedManifests,
  texts: Texts,
  warnOfOutage: () => boolean,
): ManifestActions {
  const report = (session: ClusterSession, file: ManifestInFile, error: unknown) => {
    const awaited = awaitedObject(refOfFile(file, session), messageOf(error));
    return problems.report(file.uri, file.text, file.manifest.index, error, (clear) =>
      whenApplied(session, awaited, clear),
    );
  };
  const applyOne = async (
    session: ClusterSession,
    file: ManifestInFile,
    options: SendOptions,
    send: Send = options.force === true ? sendManifest : sendOrAsk,
  ): Promise<ApplyOutcome> => {
    const failed = { name: nameOrPlace(file, '/'), result: 'failed', uri: file.uri } as const;
    try {
      const target = await targetOf(session, file);
      const command = `kubectl apply -f ${path.basename(file.uri.path)}`;
      const serverWarnings = new Set<string>();
      const onWarning = (text: string): void => void serverWarnings.add(text);
      const { result, warning } = await send(session, target, { ...options, onWarning }, command);
      refused.remove(refOfFile(file, session));
      rememberAppliedFile(refOfFile(file, session), file.uri);
      return {
        name: target.name,
        result,
        serverWarnings: [...serverWarnings],
        ...(warning === undefined ? {} : { warning }),
      };
    } catch (error) {
      if (error instanceof vscode.CancellationError) return { ...failed, message: t('cancelled') };
      if (warnOfOutage()) {
        // A request that no API server has taken is lost for good, and the warning says all.
        if (hasReason(error, 'ServiceUnavailable')) return failed;
        return { ...failed, message: t('It may still be applied when the quorum is back.') };
      }
      const found = await report(session, file, error);
      const ref = refOfFile(file, session);
      if (file.manifest.header.name !== undefined) refused.add(session, ref, file, found);
      const namespace = missingNamespaceIn(messageOf(error));
      if (namespace !== undefined) return { ...failed, missing: { namespace } };
      const addOn = missingAddOn(session, ref);
      if (addOn === undefined)
        return { ...failed, message: found[0]?.message ?? sayError(error, t), range: found[0]?.range };
      return { ...failed, missing: { addOn, kind: ref } };
    }
  };
  const actions: ManifestActions = {
    async apply(session, manifests, { review, ...options } = {}) {
      requireTrustFor(manifests);
      keepLessonsInLab(session, manifests);
      const message =
        manifests.length === 1 ? t('Apply {0}?', titleOf(manifests[0])) : t('Apply {0} objects?', manifests.length);
      const outcomes: ApplyOutcome[] = [];
      await session.asOneAction({ message, detail: listOf(session, manifests), yes: t('Apply') }, async (allowed) => {
        const reviewed = await review?.();
        if (reviewed?.type === 'cancel') return;
        hideErrorToasts();
        for (const { uri, manifest } of manifests) {
          problems.clear(uri, manifest.index);
          refused.removeOfFile(uri, manifest.index);
        }
        for (const file of manifests) {
          const remedy = reviewed?.remedies.get(file);
          const outcome = await applyOne(allowed, file, options, remedy);
          outcomes.push(outcome);
          if (remedy !== undefined && outcome.result === 'failed') break;
        }
      });
      tellOutcomes(outcomes, async (missing) => {
        for (const each of missing)
          await ('namespace' in each ? createNamespace(session, each.namespace) : installKind(session, each.kind));
        const failed = manifests.filter((_, index) => outcomes[index]?.result === 'failed');
        await actions.apply(session, failed, options);
      });
      language.clusterChanged();
      await recordAppliedFiles(session, manifests, outcomes);
      return outcomes;
    },
    async diff(session, ...manifests) {
      requireTrustFor(manifests);
      keepLessonsInLab(session, manifests);
      for (const { uri, manifest } of manifests) problems.clear(uri, manifest.index);
      const { diffManifests } = await import('./file-diff.ts');
      const { name, sides, failures } = await diffManifests(session, language, manifests);
      for (const { file, error } of failures) await report(session, file, error);
      if (sides === undefined) return void showError(messageOf(failures[0]?.error));
      await vscode.commands.executeCommand(
        'vscode.diff',
        texts.show(`${name} (${t('in the cluster')}).yaml`, sides.before, session),
        texts.show(`${name} (${t('after apply')}).yaml`, sides.after, session),
        t('{0}: in the cluster ↔ after apply', name),
        { preview: true, viewColumn: editorColumn() },
      );
    },
    async remove(asking, manifests) {
      requireTrustFor(manifests);
      keepLessonsInLab(asking, manifests);
      const message =
        manifests.length === 1 ? t('Delete {0}?', titleOf(manifests[0])) : t('Delete {0} objects?', manifests.length);
      const done: string[] = [];
      await afterAsking(asking, { message, detail: listOf(asking, manifests), yes: t('Delete') }, async (session) => {
        for (const file of manifests.toReversed()) {
          try {
            const { resource, namespace, body, name } = await targetOf(session, file);
            const place = nameIn(session, resource, { name: body.metadata.name ?? '', namespace });
            await session.client.resource(resource).delete(place, { propagationPolicy: 'Background' });
            done.push(name);
          } catch (error) {
            void showError(`${titleOf(file)}: ${messageOf(error)}`);
          }
        }
      });
      language.clusterChanged();
      if (done.length > 0) tell(t('Deleted {0}', done.join(', ')));
    },
  };
  return actions;
}

/** Asks the user what to do if another manager owns fields that the manifest sets. */
async function sendOrAsk(
  session: ClusterSession,
  target: NamedTarget,
  options: SendOptions,
  command: string,
): Promise<SentManifest> {
  try {
    return await sendManifest(session, target, options, command);
  } catch (error) {
    if (!isOwnershipConflict(error)) throw error;
    const message = t('Other managers own fields that {0} sets.', target.name);
    if (!(await agrees({ message, detail: conflictDetail(error, t), yes: t('Force') }))) throw error;
    return sendManifest(session, target, { ...options, force: true }, command);
  }
}

/** Throws in Restricted Mode, unless all are Drydock's own files, such as the first app's. */
export function requireTrustFor(manifests: readonly ManifestInFile[]): void {
  if (vscode.workspace.isTrusted) return;
  if (manifests.some(({ uri }) => !isOfLesson(uri) || vscode.workspace.getWorkspaceFolder(uri))) requireTrust();
}

/** The files of lessons and of the welcome page are written for the lab. */
export function keepLessonsInLab({ other }: ClusterSession, manifests: readonly ManifestInFile[]): void {
  if (other !== undefined && manifests.some(({ uri }) => isOfLesson(uri)))
    throw new OnlyInLab(t('The files of a lesson stay in the lab, and {0} is chosen.', other.name));
}

/** The objects for a question, each with its namespace. */
function listOf(session: ClusterSession, manifests: readonly ManifestInFile[]): string {
  const lines = manifests.slice(0, listedMax).map((file) => {
    const { namespace } = refOfFile(file, session);
    return namespace === undefined ? titleOf(file) : `${titleOf(file)} · ${t('Namespace {0}', namespace)}`;
  });
  return [...lines, ...(manifests.length > listedMax ? ['…'] : [])].join('\n');
}
