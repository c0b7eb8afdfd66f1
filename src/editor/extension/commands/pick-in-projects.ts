import path from 'node:path';
import * as vscode from 'vscode';
import type { ChartSource, ProjectSource } from '../../../formats/messages/index.ts';
import { isSamePath } from '../../../project/index.ts';
import { type RenderedSource, targetName } from '../../language/index.ts';
import type { ClusterSession } from '../cluster/connection/session.ts';
import { lessonFolderOf } from '../editing/documents/file-namespace.ts';
import type { ManifestInFile } from '../editing/manifests/manifest-in-file.ts';
import { findPicked, urisOfArguments } from '../editing/manifests/pick-manifests.ts';
import { objectsAt, renderOrCancel, withNeededObjects } from '../editing/manifests/pick-rendered.ts';
import { type FoundManifests, readManifests } from '../editing/manifests/read-manifests.ts';
import { sourceKey } from '../editing/targets/decide-target.ts';
import { clusterKey } from '../editing/targets/remembered-targets.ts';
import { beginsIn } from '../editing/targets/rendered-objects.ts';
import { kustomizationOfPatch, explainUnlistedPatch } from '../editing/tool-files/patches.ts';
import type { Parts } from '../parts.ts';
import { t } from '../ui/l10n.ts';
import { fileUri } from '../ui/local-files.ts';
import { showInformation } from '../ui/notifications.ts';
import { requireTrust } from '../ui/require-trust.ts';
import { sayLessonCommand } from '../views/lenses/project-links.ts';

/** What a command acts on. The objects of a kustomization are among the manifests, with its rendered view as their file. */
export interface Picked extends FoundManifests {
  readonly charts: readonly ChartSource[];
  /** The kustomizations that are meant as a whole. */
  readonly wholeTargets?: readonly ProjectSource[];
  /** Runs in the cluster for which the targets were chosen. Rejects if the user has switched to another one. */
  readonly withSession: Parts['withSession'];
}

type Found = Omit<Picked, 'withSession'>;

export interface PickOptions {
  readonly verb: 'apply' | 'diff' | 'delete';
  /** May change the window's lab, and so comes before a target is chosen. False cancels the command. */
  confirmLab?(files: readonly vscode.Uri[]): Promise<boolean>;
}

/** By `sourceKey`. Several files of one target share its rendering and its view. */
type Renderings = Map<string, { readonly rendering: RenderedSource; readonly view: vscode.Uri }>;

type Tools = Pick<Parts, 'chosen' | 'language' | 'targets' | 'renderedViews' | 'texts' | 'shownTask' | 'withSession'>;

/**
 * Finds what the arguments of a command stand for. A file of a kustomization or a chart stands for its target, and a link
 * above one manifest for that rendered object. Rejects if the user cancels, or if a source can't be rendered.
 */
export async function pickInProjects(tools: Tools, args: readonly unknown[], options: PickOptions): Promise<Picked> {
  const given = urisOfArguments(args);
  const uris = given.length > 0 ? given : [vscode.window.activeTextEditor?.document.uri ?? []].flat();
  const targets = await Promise.all(uris.map((uri) => tools.targets.forCommand(uri)));
  const choices = targets.flatMap((target) => (target.type === 'plain' ? [] : target.choices));
  if (choices.length === 0) return { ...(await pickPlain(tools, args)), charts: [], withSession: tools.withSession };

  if (choices.some(({ folder }) => lessonFolderOf(fileUri(folder)) !== undefined)) {
    void showInformation(sayLessonCommand(tools.shownTask.commands, choices));
    throw new vscode.CancellationError();
  }
  requireTrust();
  if ((await options.confirmLab?.(uris)) === false) throw new vscode.CancellationError();
  const withSession = inChosenCluster(tools);
  // What is live may decide, so the lab has to run.
  const found = await withSession(async (session): Promise<Found> => {
    const all: Found[] = [];
    const renderings: Renderings = new Map();
    for (const uri of uris) all.push(await pickOne(tools, session, uri, args, options, renderings));
    const manifests = all.flatMap((each) => each.manifests);
    const keyOf = ({ uri, manifest }: ManifestInFile): string => `${uri} ${manifest.titleRange.start.line}`;
    return {
      manifests: [...new Map(manifests.map((each) => [keyOf(each), each])).values()],
      skipped: all.flatMap(({ skipped }) => skipped),
      wholeTargets: all.flatMap(({ wholeTargets = [] }) => wholeTargets),
      charts: [...new Map(all.flatMap(({ charts }) => charts).map((each) => [sourceKey(each), each])).values()],
    };
  });
  // Each chart has a plan of its own, so one part would be written before the question about the next.
  const planCount = found.charts.length + Math.min(found.manifests.length, 1);
  if (planCount > 1 && options.verb !== 'diff')
    throw new Error(t('Select one chart with one target, or only manifests and kustomizations. Nothing was changed.'));
  return { ...found, withSession };
}

/** Like `withSession`, but only while the cluster is chosen that is chosen now. */
function inChosenCluster({ chosen, withSession }: Tools): Parts['withSession'] {
  const key = clusterKey(chosen);
  const requireSame = (): void => {
    if (clusterKey(chosen) !== key)
      throw new Error(t('You have switched to another cluster meanwhile. Nothing was changed.'));
  };
  return async (run) => {
    requireSame();
    return withSession((session) => {
      requireSame(); // the lab may have had to start
      return run(session);
    });
  };
}

async function pickOne(
  tools: Tools,
  session: ClusterSession,
  uri: vscode.Uri,
  args: readonly unknown[],
  { verb }: PickOptions,
  renderings: Renderings,
): Promise<Found> {
  const { language, targets } = tools;
  const source = await targets.choose(uri);
  if (source?.type === 'chart') return { manifests: [], skipped: [], charts: [source] };
  if (source?.type !== 'kustomization')
    return { ...(await pickPlain(tools, [uri, source?.files.map(fileUri)])), charts: [] };

  const { rendering, view } = renderings.get(sourceKey(source)) ?? (await renderWithView(tools, source));
  renderings.set(sourceKey(source), { rendering, view });
  const positions = await positionsOf(tools, uri, args);
  const own = rendering.manifests.filter((object) => beginsIn(object, uri) && object.origin?.role === 'manifest');
  const isOfBase = own.length > 0 || rendering.resourceFiles.some((file) => isSamePath(file, uri.fsPath));
  let objects = verb === 'delete' && isOfBase ? own : rendering.manifests;
  if (positions !== undefined) objects = await objectsAt(language, source, rendering, uri, positions);
  // Other objects may need a generated one too, so it is not deleted.
  if (positions !== undefined && verb !== 'delete') objects = await withNeededObjects(session, rendering, objects);
  if (objects.length === 0 && verb === 'delete' && isOfBase && urisOfArguments(args).length <= 1) {
    const name = path.basename(uri.fsPath);
    void showInformation(t('{0} has no object of {1}, so there is nothing to delete.', targetName(source), name));
    throw new vscode.CancellationError();
  }
  return {
    manifests: objects.map((manifest) => ({ uri: view, text: rendering.text, manifest, source })),
    skipped: [],
    charts: [],
    wholeTargets: objects === rendering.manifests ? [source] : [],
  };
}

async function renderWithView({ language, renderedViews, texts }: Tools, source: ProjectSource) {
  const rendering = await renderOrCancel(language, source, { mayDownload: true });
  // A rendered view never downloads.
  const view = rendering.isDownloaded
    ? texts.show(`${targetName(source)}.rendered.yaml`, rendering.text)
    : renderedViews.of(source);
  return { rendering, view };
}

/** The positions of a link's manifest, or of those that the editor's selection touches. Undefined: the whole file. */
async function positionsOf(
  { language }: Tools,
  uri: vscode.Uri,
  [first, second]: readonly unknown[],
): Promise<readonly number[] | undefined> {
  if (first instanceof vscode.Uri) return typeof second === 'number' ? [second] : undefined;
  if (vscode.window.activeTextEditor?.selections.every(({ isEmpty }) => isEmpty)) return undefined;
  const lineOf = ({ manifest }: ManifestInFile): number => manifest.titleRange.start.line;
  const lines = (await readManifests(language, uri)).manifests.map(lineOf);
  const selected = (await findPicked(language, [])).manifests.map((each) => lines.indexOf(lineOf(each)));
  return selected.length > 0 ? selected : undefined;
}

/** A folder of plain manifests may have files that a kustomization elsewhere uses. These are never sent as they are. */
async function pickPlain({ language, targets }: Tools, args: readonly unknown[]): Promise<FoundManifests> {
  const found = await findPicked(language, args);
  const reasons = new Map<string, { readonly uri: vscode.Uri; readonly reason: string }>();
  for (const [key, uri] of new Map(found.manifests.map(({ uri }) => [uri.toString(), uri]))) {
    const kustomization = kustomizationOfPatch(uri);
    if ((await targets.forCommand(uri)).type !== 'plain')
      reasons.set(key, { uri, reason: t('A kustomization or a chart uses it. Apply that instead.') });
    else if (kustomization !== undefined) reasons.set(key, { uri, reason: explainUnlistedPatch(kustomization) });
  }
  return {
    manifests: found.manifests.filter(({ uri }) => !reasons.has(uri.toString())),
    skipped: [...found.skipped, ...reasons.values()],
  };
}
