import * as vscode from 'vscode';
import { type ObjectRef, splitApiVersion } from '../../../../kubernetes/api/index.ts';
import { isSamePath } from '../../../../project/index.ts';
import type { PlacedManifest } from '../../../language/index.ts';
import type { LanguageService } from '../language/language-service.ts';
import { openDocumentOf } from '../../ui/documents.ts';
import { editorText, readSmallFile } from '../../ui/user-text.ts';
import { appliedFileOf } from './applied-files.ts';
import { foldersOfNamespace, namespaceOfFile } from '../documents/file-namespace.ts';
import type { ManifestInFile } from './manifest-in-file.ts';
import { isLocalFile } from '../../ui/local-files.ts';

/** At most this many files of a folder are searched, and none that is longer. */
const filesMax = 500;
const fileBytesMax = 256 * 1024;

/**
 * Finds the manifest of an object in the open files and in the workspace, or else among its lesson's files. Undefined
 * if there is none, or if there are several, because nobody knows which one was applied.
 * defaultNamespace: of manifests that name none. applied: the files that the lab has recorded; no other one counts.
 */
export async function findManifest(
  language: LanguageService,
  ref: ObjectRef,
  defaultNamespace: string,
  applied?: readonly vscode.Uri[],
): Promise<ManifestInFile | undefined> {
  const counts = (uri: vscode.Uri): boolean => applied?.some(({ fsPath }) => isSamePath(fsPath, uri.fsPath)) ?? true;
  const files = [...openFiles(), ...(await filesLike('**/*.{yaml,yml}'))].filter(counts);
  const namespaceIn = (uri: vscode.Uri): string => namespaceOfFile(uri) ?? defaultNamespace;
  let found = await search(language, files, ref, namespaceIn);
  if (found.length === 0)
    found = await search(language, (await lessonFilesLike('**/*.{yaml,yml}', ref)).filter(counts), ref, namespaceIn);
  // kubectl may have applied another file since this window's last Apply, but not an untitled document.
  const wasApplied = ({ uri }: ManifestInFile): boolean => uri.toString() === appliedFileOf(ref)?.toString();
  if (found.some(wasApplied)) found = found.filter((file) => file.uri.scheme !== 'untitled' || wasApplied(file));
  return found.length === 1 ? found[0] : undefined;
}

/**
 * Finds all manifests that an object may have come from, the likeliest first. Unlike `findManifest`, it also looks at the
 * file that was last applied, at JSON, and at those that `kubectl -n` may have put in the namespace.
 */
export async function findPossibleManifests(
  language: LanguageService,
  ref: ObjectRef,
): Promise<readonly ManifestInFile[]> {
  const pattern = '**/*.{yaml,yml,json}';
  const closed = await Promise.all([filesLike(pattern), lessonFilesLike(pattern, ref)]);
  const files = [appliedFileOf(ref) ?? [], openFiles(), ...closed].flat();
  return search(language, files, ref, (uri) => namespaceOfFile(uri) ?? ref.namespace);
}

/** namespaceIn: the namespace of a file's manifests that name none. */
async function search(
  language: LanguageService,
  files: readonly vscode.Uri[],
  ref: ObjectRef,
  namespaceIn: (uri: vscode.Uri) => string | undefined,
): Promise<readonly ManifestInFile[]> {
  const found: ManifestInFile[] = [];
  for (const uri of new Map(files.map((file) => [file.toString(), file])).values()) {
    const document = openDocumentOf(uri);
    const text = document === undefined ? await readSmallFile(uri, fileBytesMax) : editorText(document);
    // Only files that have both words are parsed.
    if (text === undefined || !text.includes(ref.name) || !text.includes(ref.kind)) continue;
    for (const manifest of (await language.manifests(text, uri)).manifests)
      if (isOf(manifest, ref, namespaceIn(uri))) found.push({ uri, text, manifest });
  }
  return found;
}

const openFiles = (): readonly vscode.Uri[] =>
  vscode.workspace.textDocuments
    .filter(({ languageId, uri }) => languageId === 'yaml' && (isLocalFile(uri) || uri.scheme === 'untitled'))
    .map(({ uri }) => uri);

async function filesLike(pattern: vscode.GlobPattern): Promise<readonly vscode.Uri[]> {
  const files = await vscode.workspace.findFiles(pattern, '**/node_modules/**', filesMax);
  return files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

async function lessonFilesLike(pattern: string, { namespace }: ObjectRef): Promise<readonly vscode.Uri[]> {
  const patterns = foldersOfNamespace(namespace).map((folder) => new vscode.RelativePattern(folder, pattern));
  return (await Promise.all(patterns.map(filesLike))).flat();
}

function isOf({ header }: PlacedManifest, ref: ObjectRef, defaultNamespace: string | undefined): boolean {
  return (
    header.name === ref.name &&
    header.kind === ref.kind &&
    splitApiVersion(header.apiVersion ?? '').group === splitApiVersion(ref.apiVersion).group &&
    (ref.namespace === undefined || (header.namespace ?? defaultNamespace) === ref.namespace)
  );
}
