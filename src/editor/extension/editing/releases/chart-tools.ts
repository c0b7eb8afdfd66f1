import path from 'node:path';
import * as vscode from 'vscode';
import type { ChartSource } from '../../../../formats/messages/index.ts';
import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import { type ReleaseObject, withTexts } from '../../../../project/index.ts';
import { createNodeFiles } from '../../../../tools/shared/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import type { Texts } from '../../ui/read-only-texts.ts';
import { withCancellableProgress, withProgress } from '../../ui/short-notices.ts';
import { editorText } from '../../ui/user-text.ts';
import type { LanguageService } from '../language/language-service.ts';
import type { ManifestActions } from '../manifests/manifest-actions.ts';
import { usualNamespace } from '../documents/manifest-ref.ts';
import type { ManifestInFile } from '../manifests/manifest-in-file.ts';
import type { JobPlace, RunReleaseJob } from './release-thread.ts';

/** The parts of the window that the actions on a chart use. */
export interface ChartTools {
  readonly language: Pick<LanguageService, 'clusterChanged'>;
  readonly manifests: ManifestActions;
  readonly texts: Texts;
  readonly runJob: RunReleaseJob;
}

/** What a fix of *Why?* adds to an apply. */
export interface ChartApplyOptions {
  /** Only in the lab. */
  readonly edit?: PendingEdit;
  /** Only on another cluster, where a chart is plain objects: the one to send. */
  readonly only?: ObjectRef;
}

/** An edit of a chart that is planned with, but made only if the user agrees to the upgrade. */
export interface PendingEdit {
  /** The edited files, by path. */
  readonly texts: ReadonlyMap<string, string>;
  /** Edits the files, and then calls `write`, which writes the release. */
  around(write: () => Promise<void>): Promise<void>;
}

/** A chart with its namespace decided. */
export type PlacedChart = ChartSource & { readonly namespace: string };

/** The namespace of the release: its own, that of its lesson, or that of the context. */
export const placeChart = (session: ClusterSession, source: ChartSource): PlacedChart => ({
  ...source,
  namespace: usualNamespace({ source }, session),
});

/** A job gets the unsaved texts of this moment. `edited` win over them. */
export function placeOfJob(
  { transport }: ClusterSession,
  { folder, namespace }: PlacedChart,
  edited: ReadonlyMap<string, string> = new Map(),
): JobPlace {
  const unsaved = vscode.workspace.textDocuments.filter(({ isDirty, uri }) => isDirty && isLocalFile(uri));
  const texts = new Map(unsaved.map((document) => [document.uri.fsPath, editorText(document)]));
  return { files: withTexts(createNodeFiles(folder), new Map([...texts, ...edited])), transport, namespace };
}

/** Shows in the status bar that the chart is being rendered. */
export const whileRendering = <T>({ folder }: ChartSource, render: () => Promise<T>): Promise<T> =>
  withProgress(t('Rendering {0}', path.basename(folder)), render);

/** Shows that Helm is writing. A hook may take minutes, so then the user can cancel. */
export function whileWriting(title: string, hasHooks: boolean, write: (signal: AbortSignal) => Promise<void>) {
  const stop = new AbortController();
  if (!hasHooks) return withProgress(title, () => write(stop.signal));
  return withCancellableProgress(title, (_, token) => {
    token.onCancellationRequested(() => stop.abort());
    return write(stop.signal);
  });
}

/** The objects as the manifests of one read-only text. */
export function manifestsOfRelease(
  texts: Texts,
  source: ChartSource,
  objects: readonly ReleaseObject[],
): readonly ManifestInFile[] {
  const documents = objects.map((each) => `---\n${each.text.trimEnd()}\n`);
  const text = documents.join('');
  const uri = texts.show(`${source.release}.rendered.yaml`, text);
  let line = 0;
  return objects.map(({ ref, body }, index) => {
    const start = { line: line + 1, character: 0 };
    line += (documents[index] ?? '').split('\n').length - 1;
    const range = { start, end: { line, character: 0 } };
    const manifest = { index, header: ref, body: { ...body }, range, titleRange: { start, end: start } };
    return { uri, text, manifest, source };
  });
}
