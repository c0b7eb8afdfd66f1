import path from 'node:path';
import * as vscode from 'vscode';
import { annotationLastApplied, hasReason, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { messageOf, sayError } from '../../../../base/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { missingNamespaceIn } from '../../../language/index.ts';
import { findDefinitions, type ServedResource } from '../../cluster/connection/discovery.ts';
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
import { isOfLesson, namespaceOfFile } from '../documents/file-namespace.ts';
import { installKind, missingAddOn } from '../../cluster/apply/install-kind.ts';
import { type ManifestInFile, refOfFile } from './manifest-in-file.ts';
import { conflictDetail } from './conflict-detail.ts';
import type { RefusedManifests } from './refused-manifests.ts';
import {
  isOwnershipConflict,
  sendManifest,
  type SendOptions,
  type SentManifest,
  type Target,
  targetIn,
} from '../../cluster/apply/send-manifest.ts';
import { whenApplied } from '../../cluster/apply/when-applied.ts';
import { hideErrorToasts, showError } from '../../ui/notifications.ts';

/** How long an apply waits for a new kind, if a CustomResourceDefinition before it has created that kind. */
const newKindMsMax = 5000;
const newKindPeriodMs = 200;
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
  /** Shows what an apply would change. Uses a dry run. */
  diff(session: ClusterSession, manifest: ManifestInFile): Promise<void>;
  /** Asks the user, and then deletes the objects, the last one first. */
  remove(session: ClusterSession, manifests: readonly ManifestInFile[]): Promise<void>;
}

export interface ApplyOptions extends Pick<SendOptions, 'replacesBuilds'> {
  /** Also takes fields that other managers own, without asking. */
  readonly force?: boolean;
}

interface NamedTarget extends Target {
  /** As kubectl names it: deployment.apps/web. */
  readonly name: string;
}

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
    const name = missingNamespaceIn(messageOf(error));
    const awaited = name === undefined ? refOfFile(file, session) : { apiVersion: 'v1', kind: 'Namespace', name };
    return problems.report(file.uri, file.text, file.manifest.index, error, (clear) =>
      whenApplied(session, awaited, clear),
    );
  };
  const applyOne = async (
    session: ClusterSession,
    file: ManifestInFile,
    options: ApplyOptions,
  ): Promise<ApplyOutcome> => {
    const failed = { name: nameOrPlace(file, '/'), result: 'failed', uri: file.uri } as const;
    try {
      const target = await targetOf(session, file);
      const command = `kubectl apply -f ${path.basename(file.uri.path)}`;
      const serverWarnings = new Set<string>();
      const onWarning = (text: string): void => void serverWarnings.add(text);
      const { result, warning } =
        options.force === true
          ? await sendManifest(session, target, { ...options, onWarning }, command)
          : await sendOrAsk(session, target, { ...options, onWarning }, command);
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
  /** Asks the user what to do if another manager owns fields that the manifest sets. */
  const sendOrAsk = async (
    session: ClusterSession,
    target: NamedTarget,
    options: SendOptions,
    command: string,
  ): Promise<SentManifest> => {
    try {
      return await sendManifest(session, target, options, command);
    } catch (error) {
      if (!isOwnershipConflict(error)) throw error;
      const message = t('Other managers own fields that {0} sets.', target.name);
      if (!(await agrees({ message, detail: conflictDetail(error, t), yes: t('Force') }))) throw error;
      return sendManifest(session, target, { ...options, force: true }, command);
    }
  };
  const actions: ManifestActions = {
    async apply(session, manifests, options = {}) {
      keepLessonsInLab(session, manifests);
      const message =
        manifests.length === 1 ? t('Apply {0}?', titleOf(manifests[0])) : t('Apply {0} objects?', manifests.length);
      const outcomes: ApplyOutcome[] = [];
      await session.asOneAction({ message, detail: listOf(session, manifests), yes: t('Apply') }, async (allowed) => {
        hideErrorToasts();
        for (const { uri, manifest } of manifests) {
          problems.clear(uri, manifest.index);
          refused.removeOfFile(uri, manifest.index);
        }
        for (const file of manifests) outcomes.push(await applyOne(allowed, file, options));
      });
      tellOutcomes(outcomes, async (missing) => {
        for (const each of missing)
          await ('namespace' in each ? createNamespace(session, each.namespace) : installKind(session, each.kind));
        const failed = manifests.filter((_, index) => outcomes[index]?.result === 'failed');
        await actions.apply(session, failed, options);
      });
      language.clusterChanged();
      return outcomes;
    },
    async diff(session, file) {
      keepLessonsInLab(session, [file]);
      try {
        problems.clear(file.uri, file.manifest.index);
        const target = await targetOf(session, file);
        const options = { dryRun: 'All', force: true } as const;
        const { before, object: after } = await sendManifest(session, target, options, 'kubectl diff');
        const side = async (when: string, object: KubernetesObject | undefined) =>
          texts.show(
            `${target.name} (${when}).yaml`,
            object === undefined ? '' : await language.yamlOf(withoutLastApplied(object)),
            session,
          );
        const sides = [await side(t('in the cluster'), before), await side(t('after apply'), after)];
        const title = t('{0}: in the cluster ↔ after apply', target.name);
        await vscode.commands.executeCommand('vscode.diff', ...sides, title, {
          preview: true,
          viewColumn: editorColumn(),
        });
      } catch (error) {
        await report(session, file, error);
        void showError(messageOf(error));
      }
    },
    async remove(asking, manifests) {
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

/** In a diff, the annotation would show each change a second time. */
function withoutLastApplied(object: KubernetesObject): KubernetesObject {
  const { annotations: all, ...metadata } = object.metadata;
  const { [annotationLastApplied]: _, ...annotations } = all ?? {};
  return { ...object, metadata: Object.keys(annotations).length === 0 ? metadata : { ...metadata, annotations } };
}

/** The files of lessons and of the welcome page are written for the lab. */
export function keepLessonsInLab({ other }: ClusterSession, manifests: readonly ManifestInFile[]): void {
  if (other !== undefined && manifests.some(({ uri }) => isOfLesson(uri)))
    throw new OnlyInLab(t('The files of a lesson stay in the lab, and {0} is chosen.', other.name));
}

const titleOf = (file: ManifestInFile | undefined): string => (file === undefined ? '?' : nameOrPlace(file, ' '));

/** The kind and name of a manifest, or its file and line if they can't be read. */
function nameOrPlace({ uri, manifest: { header, titleRange } }: ManifestInFile, separator: string): string {
  return header.kind === undefined || header.name === undefined
    ? t('{0}, line {1}', path.basename(uri.path), titleRange.start.line + 1)
    : `${header.kind}${separator}${header.name}`;
}

/** The objects for a question, each with its namespace. */
function listOf(session: ClusterSession, manifests: readonly ManifestInFile[]): string {
  const lines = manifests.slice(0, listedMax).map((file) => {
    const { namespace } = refOfFile(file, session);
    return namespace === undefined ? titleOf(file) : `${titleOf(file)} · ${t('Namespace {0}', namespace)}`;
  });
  return [...lines, ...(manifests.length > listedMax ? ['…'] : [])].join('\n');
}

/** Finds the resource for a manifest. Waits a little if a CustomResourceDefinition has just created its kind. */
async function targetOf(session: ClusterSession, { uri, manifest }: ManifestInFile): Promise<NamedTarget> {
  const { body, header } = manifest;
  if (body === undefined) throw new Error(manifest.problem ?? t('The YAML does not parse.'));
  const ref = { apiVersion: header.apiVersion ?? '', kind: header.kind ?? '' };
  const resource = await resourceWithin(session, ref, ref.apiVersion.includes('.') ? newKindMsMax : 0);
  const group = resource.group === '' ? '' : `.${resource.group}`;
  return {
    ...targetIn(session, resource, body as unknown as KubernetesObject, namespaceOfFile(uri)),
    name: `${header.kind?.toLowerCase() ?? '?'}${group}/${header.name ?? header.generateName ?? '?'}`,
  };
}

async function resourceWithin(
  session: ClusterSession,
  ref: { readonly apiVersion: string; readonly kind: string },
  waitMsMax: number,
): Promise<ServedResource> {
  for (let waitedMs = 0; ; waitedMs += newKindPeriodMs) {
    try {
      return await session.resourceOf(ref);
    } catch (error) {
      if (waitedMs >= waitMsMax || !(await isDefined(session, ref.kind))) throw error;
      await realClock.sleep(newKindPeriodMs);
    }
  }
}

/** True if a CustomResourceDefinition defines the kind, even if the server does not serve it yet. */
async function isDefined(session: ClusterSession, kind: string): Promise<boolean> {
  const resource = findDefinitions(session.discovery);
  if (resource === undefined) return false;
  // Another cluster may have too many definitions to list, or forbid it.
  const items =
    session.other === undefined
      ? (await session.client.resource(resource).list()).items
      : session.objects.informer(resource).lister.list();
  return items.some(({ spec }) => spec.names.kind === kind);
}
