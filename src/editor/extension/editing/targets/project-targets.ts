import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore, Emitter, jsonEqual, type Listen } from '../../../../base/index.ts';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { isIn } from '../../../../project/clusters/computer/index.ts';
import { afterPause } from '../../ui/after-pause.ts';
import { openDocumentOf } from '../../ui/documents.ts';
import { t } from '../../ui/l10n.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import type { LanguageService } from '../language/language-service.ts';
import { decideTarget, type Target } from './decide-target.ts';
import { LiveSources } from './live-sources.ts';
import { rememberedTargets, rememberTarget } from './remembered-targets.ts';
import { sourceOfView } from './rendered-views.ts';

/** Knows which kustomization or chart a file, a folder or a rendered view is meant for in the chosen cluster. */
export interface ProjectTargets extends Disposable {
  /** Asks nothing, and does not wait for the lab. */
  of(uri: vscode.Uri): Promise<Target>;
  /** The same, but it rejects if the search for sources fails. For `of`, such a file is plain. */
  forCommand(uri: vscode.Uri): Promise<Target>;
  /** Asks the user if nothing else decides. Undefined for plain manifests. Rejects if the user cancels. */
  choose(uri: vscode.Uri): Promise<ProjectSource | undefined>;
  /** Lets the user choose anew. Rejects if the user cancels. */
  change(uri: vscode.Uri): Promise<ProjectSource>;
  /** Those of the candidates that run in the lab. A chart is there once for each of its releases. */
  liveAmong(candidates: readonly ProjectSource[]): Promise<readonly ProjectSource[]>;
  /** Fires when `of` has another answer for an open document. */
  readonly onDidChange: Listen<void>;
}

/** Objects come and go in bursts. */
const pauseMs = 200;

/** `state` keeps the user's answers. */
export function createProjectTargets(
  cluster: ChosenCluster,
  language: LanguageService,
  state: vscode.Memento,
): ProjectTargets {
  const disposables = new DisposableStore();
  const changed = disposables.add(new Emitter<void>());
  /** By open document: the last answer. */
  const given = new Map<string, { readonly uri: vscode.Uri; readonly target: Target }>();

  const liveAmong = async (candidates: readonly ProjectSource[], waits = true): Promise<readonly ProjectSource[]> => {
    const lab = cluster.other === undefined ? cluster.session : undefined;
    if (lab === undefined || candidates.length === 0) return [];
    const found = await liveSources.find(lab, candidates);
    if ('live' in found) return found.live;
    if (waits) return found.synced.then(() => liveAmong(candidates));
    void found.synced.then(review.soon);
    return [];
  };
  const decide = async (uri: vscode.Uri, waits: boolean, isForCommand = waits): Promise<Target> => {
    const shown = sourceOfView(uri);
    if (shown !== undefined) return { type: 'decided', source: shown, choices: [shown] };
    const found = isLocalFile(uri) ? await language.sourcesOf(uri, isForCommand) : [];
    if (found === null && isForCommand) throw searchError(uri);
    const candidates = found ?? [];
    const live = await liveAmong(candidates, waits);
    return decideTarget({ candidates, live, remembered: rememberedTargets(state, cluster, uri.fsPath) });
  };
  const of = async (uri: vscode.Uri): Promise<Target> => {
    const target = await decide(uri, false);
    if (openDocumentOf(uri) === undefined) return target;
    const before = given.get(uri.toString());
    given.set(uri.toString(), { uri, target });
    if (before !== undefined && !jsonEqual(before.target, target)) changed.fire();
    return target;
  };
  const ask = async (uri: vscode.Uri, target: Exclude<Target, { type: 'plain' }>): Promise<ProjectSource> => {
    const askedIn = { other: cluster.other, labId: cluster.labId };
    const { pickTarget } = await import('./pick-target.ts');
    const source = await pickTarget(path.basename(uri.fsPath), target);
    if (source === undefined) throw new vscode.CancellationError();
    await rememberTarget(state, askedIn, await folderOfAnswer(uri, source), source);
    await reviewAll();
    return source;
  };

  const reviewAll = () => Promise.allSettled([...given.values()].map(({ uri }) => of(uri)));
  const review = disposables.add(afterPause(pauseMs, reviewAll));
  const liveSources = new LiveSources(language, review.soon);
  const files = disposables.add(vscode.workspace.createFileSystemWatcher('**/{*.yaml,*.yml,Kustomization}'));
  for (const listen of [files.onDidCreate, files.onDidChange, files.onDidDelete])
    disposables.add(
      listen(() => {
        liveSources.outdate();
        review.soon();
      }),
    );
  disposables.add(cluster.onDidChange(review.soon));
  disposables.add(vscode.workspace.onDidCloseTextDocument(({ uri }) => given.delete(uri.toString())));
  return {
    of,
    forCommand: (uri) => decide(uri, false, true),
    async choose(uri) {
      liveSources.outdate();
      const target = await decide(uri, true);
      if (target.type === 'plain') return undefined;
      return target.type === 'decided' ? target.source : ask(uri, target);
    },
    async change(uri) {
      const target = await decide(uri, true);
      if (target.type === 'plain') throw new Error(t('No kustomization or chart uses {0}.', path.basename(uri.fsPath)));
      return ask(uri, target);
    },
    liveAmong,
    onDidChange: changed.event,
    dispose: () => disposables.dispose(),
  };
}

const searchError = ({ fsPath }: vscode.Uri): Error =>
  new Error(
    t(
      'Drydock can’t tell whether a kustomization or a chart uses {0}, because there is too much to search. Open only the folder of your project.',
      path.basename(fsPath),
    ),
  );

/** All files of a chart share one answer. */
async function folderOfAnswer(uri: vscode.Uri, source: ProjectSource): Promise<string> {
  if (source.type === 'chart' && isIn(source.folder, uri.fsPath)) return source.folder;
  const { type } = await vscode.workspace.fs.stat(uri);
  return (type & vscode.FileType.Directory) === 0 ? path.dirname(uri.fsPath) : uri.fsPath;
}
