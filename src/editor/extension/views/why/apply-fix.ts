import * as vscode from 'vscode';
import { say } from '../../../../base/index.ts';
import type { SourcePlace } from '../../../../formats/index.ts';
import type { ChartSource, ProjectSource } from '../../../../formats/messages/index.ts';
import { type KubernetesObject, type ObjectRef, resourceRefs, trackedBy } from '../../../../kubernetes/api/index.ts';
import { type FieldChange, type Fix, inOrderOfManifest, needsNewObject, restartChange } from '../../../../why/index.ts';
import { repairMembers } from '../../cluster/break/etcd-members.ts';
import { restoreNodesAfterAsking } from '../../cluster/break/restore-nodes.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { type LanguageService, toVsCodeRange } from '../../editing/language/language-service.ts';
import { rememberAppliedFile } from '../../editing/manifests/applied-files.ts';
import { findManifest } from '../../editing/manifests/find-manifest.ts';
import { keepLessonsInLab, type ManifestActions, requireTrustFor } from '../../editing/manifests/manifest-actions.ts';
import { findAgain, renderOrCancel, withNeededObjects } from '../../editing/manifests/pick-rendered.ts';
import { fragmentsOf, readManifests } from '../../editing/manifests/read-manifests.ts';
import { recordAppliedFiles } from '../../editing/manifests/record-applied-files.ts';
import type { RefusedManifests } from '../../editing/manifests/refused-manifests.ts';
import { tellSkipped } from '../../editing/manifests/skipped-notice.ts';
import type { PendingEdit } from '../../editing/releases/chart-tools.ts';
import type { ChartActions } from '../../editing/releases/charts.ts';
import { shownPath } from '../../editing/targets/target-names.ts';
import { placeOfField } from '../../editing/targets/place-of-field.ts';
import type { ProjectTargets } from '../../editing/targets/project-targets.ts';
import type { RenderedViews } from '../../editing/targets/rendered-views.ts';
import { sourceOfObject } from '../../editing/targets/source-of-object.ts';
import { placeOf } from '../../cluster/other-cluster/confirm.ts';
import { ask, type Action } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { showWarning } from '../../ui/notifications.ts';
import { requireTrust } from '../../ui/require-trust.ts';
import { tell } from '../../ui/short-notices.ts';
import { changeFile, editDocument, planFileChange } from './change-file.ts';
import { changeLive, isWritten } from './change-live.ts';
import { sourceOfLive } from './live-source.ts';
import { bracketPath, type ManifestPlaces } from './manifest-places.ts';
import { tellOfOldValue } from './old-value-notice.ts';
import type { Recreations } from './recreations.ts';
import { showDocument } from '../../ui/editor-column.ts';
import { applicationFixes } from './available-fixes.ts';

export interface FixTools {
  readonly language: LanguageService;
  readonly manifests: ManifestActions;
  readonly objects: {
    openYaml(session: ClusterSession, ref: ObjectRef): Promise<void>;
    describe(session: ClusterSession, ref: ObjectRef): Promise<void>;
    logs(session: ClusterSession, ref: ObjectRef, container?: string): Promise<void>;
    shell(session: ClusterSession, ref: ObjectRef, container?: string): Promise<void>;
  };
  readonly refused: RefusedManifests;
  readonly renderedViews: RenderedViews;
  readonly targets: ProjectTargets;
  readonly charts: ChartActions;
  readonly recreations: Recreations;
  readonly places: Pick<ManifestPlaces, 'originOf'>;
  /** The lab is an exercise's own. */
  readonly isThrowAway: boolean;
}

/** Does what the button of a fix says. */
export async function applyFix(session: ClusterSession, tools: FixTools, fix: Fix): Promise<void> {
  const { language, objects } = tools;
  switch (fix.kind) {
    case 'change':
      return fix.changes.length === 0 ? restart(session, tools, fix) : changeUnlessManaged(session, tools, fix);
    case 'create':
      // The user fills in the values, and applies it with the line above it.
      return showDocument(
        await vscode.workspace.openTextDocument({ language: 'yaml', content: await language.stringify(fix.manifest) }),
      );
    case 'refused':
      return forRefused(session, tools, fix.object, fix.what);
    case 'repair':
      return repairMembers(session.client, fix.member);
    case 'restoreNodes':
      return restoreNodesAfterAsking(session, tools.isThrowAway);
    case 'endFaults':
      for (const name of fix.names) await unlessGone(session.client.resource(resourceRefs.Fault).delete({ name }));
      return;
    case 'application':
      return vscode.commands.executeCommand(applicationFixes[fix.what], { ref: fix.object });
    case 'trust':
      return void (await vscode.commands.executeCommand('drydock.trustLab'));
    case 'run':
      return vscode.commands.executeCommand('drydock.run', fileUri(fix.start));
    case 'realCluster':
      return vscode.commands.executeCommand('drydock.runOnRealCluster', fix.object);
    case 'open':
      switch (fix.what) {
        case 'log':
          return objects.logs(session, fix.object, fix.container);
        case 'shell':
          return objects.shell(session, fix.object, fix.container);
        case 'description':
          return objects.describe(session, fix.object);
        case 'manifest': {
          const origin = await tools.places.originOf({ object: fix.object, field: fix.field ?? [] });
          if (origin !== undefined) return showOrigin(origin);
          // The lab has no record of what the real kubectl has applied, and another cluster has none at all.
          const sourced = await sourceOfObject(tools, session, fix.object);
          const place = sourced && (await placeOfField(language, sourced.source, sourced.manifest, fix.field ?? []));
          if (place !== undefined) return showOrigin({ file: place.uri.fsPath, line: place.range.start.line + 1 });
          const file = await findManifest(language, fix.object, session.credentials.namespace);
          if (file === undefined) return objects.openYaml(session, fix.object);
          const causes = [{ field: bracketPath(fix.field), message: '' }];
          const [found] = await language.explain(file.text, file.manifest.index, causes);
          const document = await vscode.workspace.openTextDocument(file.uri);
          const range = toVsCodeRange(found?.range ?? file.manifest.titleRange);
          const line = document.lineAt(range.end.line);
          // Typing would replace a selected key.
          const isKey = line.text[range.end.character] === ':';
          return showDocument(document, isKey ? range.with(line.range.end, line.range.end) : range);
        }
      }
  }
}

type Change = Extract<Fix, { kind: 'change' }>;

/** Typing would replace a selected key, so the cursor stands at the end of the line. */
async function showOrigin({ file, line }: Pick<SourcePlace, 'file' | 'line'>): Promise<void> {
  const document = await vscode.workspace.openTextDocument(fileUri(file));
  const { end } = document.lineAt(Math.min(line, document.lineCount) - 1).range;
  await showDocument(document, new vscode.Range(end, end));
}

/** An object of a Helm release or of an Application is changed where it comes from, unless the user insists. */
async function changeUnlessManaged(session: ClusterSession, tools: FixTools, fix: Change): Promise<void> {
  const { object: ref, changes } = fix;
  const live = await unlessGone(session.get(ref));
  const written = live && isWritten(changes) ? { ...live, kind: ref.kind } : undefined;
  const manager = written && managerOf(written);
  const source = written && trackedBy(written) === undefined ? await sourceOfLive(tools, session, ref) : undefined;
  if (written && source?.type === 'kustomization' && manager === undefined)
    return changeInKustomization(session, tools, fix, source, written);
  if (written && source?.type === 'chart' && (await changeInChart(session, tools, fix, source, written))) return;
  if (manager === undefined)
    return changeAndRestart(session, tools, fix, (allowed) => change(allowed, tools, fix, source));
  const { language } = tools;
  const found = manager.readsFiles ? await findManifest(language, ref, session.credentials.namespace) : undefined;
  const file = found && (await planFileChange(language, found, changes)) ? found : undefined;
  const inFile = t('Change only the file');
  const anyway = t('Change the live object anyway');
  const fields = changes.map(({ path, value }) => `${path.join('.')}: ${JSON.stringify(value ?? null)}`);
  const choice = await ask({
    message: manager.who,
    detail: [manager.where, '', say(fix.title, t), ...fields].join('\n'),
    choices: file === undefined ? [anyway] : [inFile, anyway],
  });
  if (choice === inFile && file !== undefined) await changeFile(language, file, changes);
  if (choice !== anyway) return;
  await changeAndRestart(session, tools, fix, (allowed) => changeObject(allowed, tools, ref, changes));
  if (manager.readsFiles) await tellOfOldValue(language, ref, changes);
}

/** Without a proven edit it changes no file, because the base that has the object's name is shared. */
async function changeInKustomization(
  session: ClusterSession,
  tools: FixTools,
  fix: Change,
  source: ProjectSource,
  live: KubernetesObject,
): Promise<void> {
  const { language } = tools;
  const name = `${fix.object.kind} ${fix.object.name}`;
  requireTrust();
  const { askAboutSourceChange, changeRenderedObjects, editSource, planSourceChange } = await import(
    './change-source.ts'
  );
  const proven = await planSourceChange(session, language, source, live, fix.changes);
  if (proven === undefined) {
    await changeAndRestart(session, tools, fix, (allowed) => changeObject(allowed, tools, fix.object, fix.changes));
    const words = t(
      'Only the live {0} was changed. Make the same change in {1}, or the next Apply may undo it.',
      name,
      shownPath(source.folder),
    );
    return void showWarning(words);
  }

  if ((await askAboutSourceChange(fix, proven)) === undefined) return;
  await changeAndRestart(session, tools, fix, async (allowed) => {
    await editSource(proven);
    await changeRenderedObjects(allowed, language, source, proven, fix, (...args) =>
      changeObject(allowed, tools, ...args),
    );
  });
  language.clusterChanged();
  tell(`${name} ${t('configured')}`);
}

/** Edits the chart, and upgrades its release, so that the two agree. False if no edit is proven. */
async function changeInChart(
  session: ClusterSession,
  tools: FixTools,
  fix: Change,
  source: ChartSource,
  live: KubernetesObject,
): Promise<boolean> {
  const { language, charts } = tools;
  requireTrust();
  const { askAboutSourceChange, editSource, planSourceChange } = await import('./change-source.ts');
  const proven = await planSourceChange(session, language, source, live, fix.changes);
  if (proven === undefined) return false;

  const answer = await askAboutSourceChange(fix, proven, await charts.hasUnappliedEdits(session, source));
  if (answer === 'file') await editSource(proven);
  if (answer !== 'cluster') return true;
  // The upgrade may have a question too, and after Cancel no file has changed.
  const edit: PendingEdit = {
    texts: new Map(proven.edits.map(({ file, after }) => [file, after])),
    async around(write) {
      await editSource(proven);
      await write();
      await restart(session, tools, fix);
    },
  };
  await charts.applyChart(session, source, { edit });
  return true;
}

/** The restart changes another object, so outside the lab it is confirmed by itself. */
async function changeAndRestart(
  session: ClusterSession,
  tools: FixTools,
  fix: Change,
  run: (allowed: ClusterSession) => Promise<void>,
): Promise<void> {
  await session.asOneAction(actionOf(fix), run);
  await restart(session, tools, fix);
}

async function restart(session: ClusterSession, tools: FixTools, fix: Change): Promise<void> {
  const { restart: object } = fix;
  if (object === undefined) return;
  const changes = [restartChange(object, new Date().toISOString())];
  await session.asOneAction(actionOf({ ...fix, object, changes }), (allowed) =>
    changeObject(allowed, tools, object, changes, false),
  );
}

/** Says who manages an object, and where a change of it belongs. */
function managerOf(object: KubernetesObject) {
  const { annotations, name } = object.metadata;
  const title = `${object.kind} ${name}`;
  const application = trackedBy(object);
  if (application !== undefined)
    return {
      who: t('The Application {0} manages {1}.', application, title),
      where: t('Make this change in its repository, and commit it. A sync undoes a change of the live object.'),
      readsFiles: true,
    };
  const release = annotations?.['meta.helm.sh/release-name'];
  if (release === undefined) return undefined;
  return {
    who: t('The Helm release {0} manages {1}.', release, title),
    where: t(
      'Make this change in values.yaml or the templates, and run helm upgrade. A change of the live object can make the next upgrade fail with a conflict.',
    ),
    readsFiles: false,
  };
}

function actionOf({ title, object, changes }: Change): Action {
  const name = `${object.kind} ${object.name}`;
  const message = needsNewObject(object, changes) ? t('Delete and recreate {0}?', name) : t('Change {0}?', name);
  return { message, detail: [say(title, t), placeOf(object).detail].join('\n').trim(), yes: t('Change') };
}

/** Mends, applies, opens or forgets a manifest that was refused. */
async function forRefused(
  session: ClusterSession,
  { language, manifests, refused, renderedViews, charts }: FixTools,
  ref: ObjectRef,
  what: Extract<Fix, { kind: 'refused' }>['what'],
): Promise<void> {
  const found = refused.find(ref);
  if (found === undefined || what === 'dismiss') return refused.remove(ref);
  const { uri, manifest, problem, source } = found;
  const document = await vscode.workspace.openTextDocument(problem.uri);
  if (what === 'open') return showDocument(document, toVsCodeRange(problem.range));
  if (what === 'mend' && problem.fix !== undefined && !(await editDocument(document, problem.fix.edit)))
    return showDocument(document, toVsCodeRange(problem.range));
  if (source?.type === 'chart') return charts.applyChart(session, source, { only: ref });
  if (source !== undefined) {
    const rendering = await renderOrCancel(language, source);
    const objects = await withNeededObjects(session, rendering, [findAgain(source, rendering, manifest)]);
    const view = renderedViews.of(source);
    const files = objects.map((each) => ({ uri: view, text: rendering.text, manifest: each, source }));
    await manifests.apply(session, files);
    return;
  }
  const now = await readManifests(language, uri);
  const next = now.manifests.filter((file) => file.manifest.index === manifest.index);
  if (next.length > 0) await manifests.apply(session, next, { skipped: fragmentsOf(next, now.skipped) });
  else void tellSkipped(now.skipped);
}

/**
 * Makes the changes in the live object, and in its file if there is exactly one. The file is not applied, because it may
 * have other edits, and the object may have been scaled since.
 */
async function change(
  session: ClusterSession,
  tools: FixTools,
  { object: ref, changes }: Change,
  source: ProjectSource | undefined,
): Promise<void> {
  const { language } = tools;
  const applied = source?.type === 'manifests' ? source.files.map(fileUri) : undefined;
  const usual = source?.namespace ?? session.credentials.namespace;
  const found = isWritten(changes) ? await findManifest(language, ref, usual, applied) : undefined;
  // Without a record, the value of a base's object may have come from any of its overlays.
  const isPlain =
    found !== undefined && (applied !== undefined || (await language.sourcesOf(found.uri, true))?.length === 0);
  const file = isPlain ? found : undefined;
  // Before anything is changed or deleted.
  const files = file === undefined ? [] : [file];
  requireTrustFor(files);
  keepLessonsInLab(session, files);

  const ofFile = file && inOrderOfManifest(changes, await session.get(ref), file.manifest.body);
  const changed = file && ofFile && (await changeFile(language, file, ofFile));
  await changeObject(session, tools, ref, changes);
  if (changed === undefined) return isWritten(changes) ? tellOfOldValue(language, ref, changes) : undefined;

  const name = `${ref.kind} ${ref.name}`;
  rememberAppliedFile(ref, changed.uri);
  language.clusterChanged();
  tell(needsNewObject(ref, changes) ? t('Recreated {0}', name) : `${name} ${t('configured')}`);
  await recordAppliedFiles(session, [changed], [{ name, result: 'configured', serverWarnings: [] }]);
}

function changeObject(
  session: ClusterSession,
  { recreations }: FixTools,
  ref: ObjectRef,
  changes: readonly FieldChange[],
  isOfFile?: boolean,
): Promise<void> {
  return changeLive(session, ref, changes, isOfFile, (...args) => recreations.run(...args));
}
