/** Makes a fix in the kustomization or chart that an object was rendered from. */
import * as vscode from 'vscode';
import { say } from '../../../../base/index.ts';
import type { FindingFix, ProjectSource } from '../../../../formats/messages/index.ts';
import {
  clientSideManager,
  hasReason,
  type KubernetesObject,
  type ObjectRef,
} from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { withLastApplied } from '../../../../tools/kubectl/index.ts';
import { type ChangedObject, isSamePath, type ProvenFix } from '../../../../project/index.ts';
import {
  differingSpan,
  type FieldChange,
  type Fix,
  inOrderOfManifest,
  needsNewObject,
  shortFieldName,
} from '../../../../why/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import { refOfFile } from '../../editing/documents/manifest-ref.ts';
import { readAppliedSources, recordAppliedFiles } from '../../editing/manifests/record-applied-files.ts';
import { shownPath } from '../../editing/targets/target-names.ts';
import { targetName } from '../../../language/index.ts';
import { ask } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { isMisread } from '../../ui/user-text.ts';
import { editDocument } from './change-file.ts';

type Change = Extract<Fix, { kind: 'change' }>;

/** Changes fields of a live object. */
export type ChangeObject = (ref: ObjectRef, changes: readonly FieldChange[]) => Promise<void>;

/** A question has room for so many lines of each list. */
const listedMax = 6;

/** Finds edits that a new rendering proves. Undefined if there are none, or if VS Code can't make them. */
export async function planSourceChange(
  session: ClusterSession,
  language: LanguageService,
  source: ProjectSource,
  live: KubernetesObject,
  changes: readonly FieldChange[],
): Promise<ProvenFix | undefined> {
  const root = vscode.workspace.getWorkspaceFolder(fileUri(source.folder))?.uri.fsPath ?? source.folder;
  const applied = (await readAppliedSources(session))
    .map((each) => each.source)
    .filter(
      (each) => each.type === 'kustomization' || (each.type === 'chart' && isSamePath(each.folder, source.folder)),
    );
  const proven = await language.proveFix({ source, live, changes, root, applied });
  for (const { file } of proven?.edits ?? [])
    if (await isMisread(await vscode.workspace.openTextDocument(fileUri(file)))) return undefined;
  return proven ?? undefined;
}

/**
 * Asks only if the fix does more than its button says, or if its edits lie outside the open folders. hasOtherEdits: a
 * chart has edits that its release lacks. Resolves with what to change, or with undefined if the user cancels.
 */
export async function askAboutSourceChange(
  fix: Change,
  proven: ProvenFix,
  hasOtherEdits = false,
): Promise<'file' | 'cluster' | undefined> {
  const own = proven.objects.flatMap(describeChanges);
  const others = proven.otherSources.map(({ source, objects }) => {
    const what = objects === undefined ? [t('It could no longer be rendered.')] : objects.flatMap(describeChanges);
    return `${targetName(source)}: ${firstOf(what, 2).join('; ')}`;
  });
  const sections = [
    own.length === 0 ? [] : [t('These fields change too:'), ...firstOf(own, listedMax)],
    others.length === 0
      ? []
      : [t('These use the same line, and change at their next Apply:'), ...firstOf(others, listedMax)],
    hasOtherEdits ? [t('The chart has other edits that are not applied yet. An upgrade sends them too.')] : [],
  ].filter((lines) => lines.length > 0);
  const isInOpenFolders = proven.edits.every(({ file }) => vscode.workspace.getWorkspaceFolder(fileUri(file)));
  if (sections.length === 0 && isInOpenFolders) return 'cluster';

  const places = proven.edits.map(({ file, before, after }) => {
    const line = before.slice(0, differingSpan(before, after).start).split('\n').length;
    return `${shownPath(file)}:${line}`;
  });
  const detail = [[say(fix.title, t)], ...sections].map((lines) => lines.join('\n')).join('\n\n');
  const inFile = t('Change only the file');
  const choices = hasOtherEdits ? [inFile, t('Change and upgrade')] : [t('Change')];
  const choice = await ask({ message: t('Change {0}?', places.join(', ')), detail, choices });
  if (choice === undefined) return undefined;
  return choice === inFile ? 'file' : 'cluster';
}

const firstOf = (lines: readonly string[], count: number): readonly string[] =>
  lines.length > count ? [...lines.slice(0, count), '…'] : lines;

/** Names fields, and no values, because they may be a Secret's. */
function describeChanges({ before, after, changes }: ChangedObject): readonly string[] {
  if (changes.length === 0) return [];
  const ref = headerOf(before['kind'] === undefined ? after : before);
  const name = `${ref.kind} ${ref.name}`;
  const fields = firstOf(
    changes.map(({ path }) => shortFieldName(path)),
    3,
  ).join(', ');
  return [needsNewObject(ref, changes) ? t('{0}: {1} (deleted and recreated)', name, fields) : `${name}: ${fields}`];
}

/** Makes the edits, shows and saves them. Rejects before the first one if a file has changed since the proof. */
export async function editSource({ edits }: Pick<FindingFix, 'edits'>): Promise<void> {
  // VS Code gives all lines of a document the same end.
  const lines = (text: string): string => text.replaceAll('\r\n', '\n');
  const outdated = (file: string): Error => new Error(t('{0} has changed meanwhile. Try again.', shownPath(file)));
  const open = (file: string) =>
    vscode.workspace.openTextDocument(fileUri(file)).then(undefined, () => Promise.reject(outdated(file)));
  const opened = await Promise.all(edits.map(async (edit) => ({ ...edit, document: await open(edit.file) })));
  for (const { file, before, document } of opened)
    if (lines(document.getText()) !== lines(before)) throw outdated(file);

  for (const { file, document, ...texts } of opened) {
    const before = lines(texts.before);
    const after = lines(texts.after);
    const { start, end } = differingSpan(before, after);
    const placeAt = (offset: number) => {
      const above = before.slice(0, offset).split('\n');
      return { line: above.length - 1, character: above.at(-1)?.length ?? 0 };
    };
    const newText = after.slice(start, end + after.length - before.length);
    if (!(await editDocument(document, { range: { start: placeAt(start), end: placeAt(end) }, newText })))
      throw outdated(file);
  }
}

/**
 * Makes in the cluster what the edits change in a kustomization's rendering, and nothing else: the source may have other
 * edits, and an object may have been scaled since. A generated object with a new name is created before its users change.
 */
export async function changeRenderedObjects(
  session: ClusterSession,
  language: LanguageService,
  source: ProjectSource,
  { objects }: ProvenFix,
  fix: Change,
  changeObject: ChangeObject,
): Promise<void> {
  const refOf = (object: object): ObjectRef => refOfFile({ source, manifest: { header: headerOf(object) } }, session);
  const renamed = objects.filter(({ before, after }) => refOf(before).name !== refOf(after).name);
  for (const { after } of renamed) await create(session, refOf(after), after as unknown as KubernetesObject);

  for (const object of objects.filter((each) => !renamed.includes(each))) {
    const ref = refOf(object.before);
    const live = await unlessGone(session.get(ref));
    const others = object.changes.flatMap((change) => inOrderOfManifest([change], object.before, live) ?? []);
    if (live !== undefined) await changeObject(ref, [...(object === objects[0] ? fix.changes : []), ...others]);
  }

  const rendered = await language.renderSource(source);
  if ('failure' in rendered) return;
  const names = new Set(objects.map(({ after }) => `${refOf(after).kind}/${refOf(after).name}`));
  const sent = rendered.manifests
    .filter(({ header }) => names.has(`${header.kind}/${header.name}`))
    .map((manifest) => ({ uri: fileUri(source.folder), text: rendered.text, manifest, source }));
  await recordAppliedFiles(
    session,
    sent,
    sent.map(() => ({ name: '', result: 'configured', serverWarnings: [] })),
  );
}

/** Its name is a hash of its content, so one that exists is the same. */
async function create(
  session: ClusterSession,
  { namespace, ...ref }: ObjectRef,
  body: KubernetesObject,
): Promise<void> {
  const object = withLastApplied({ ...body, metadata: { ...body.metadata, ...(namespace && { namespace }) } });
  const client = session.client.resource(await session.resourceOf(ref));
  await client.create(object, { fieldManager: clientSideManager }).catch((error: unknown) => {
    if (!hasReason(error, 'AlreadyExists')) throw error;
  });
}

function headerOf(object: object): ObjectRef {
  const { apiVersion = '', kind = '', metadata } = object as Partial<KubernetesObject>;
  return { apiVersion, kind, name: metadata?.name ?? '', namespace: metadata?.namespace ?? '' };
}
