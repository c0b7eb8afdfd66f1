import path from 'node:path';
import type * as vscode from 'vscode';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import { isJsonObject } from '../../../../kubernetes/api/index.ts';
import { hashSuffix } from '../../../../why/index.ts';
import type { PlacedManifest, RenderedManifest, RenderedSource } from '../../../language/index.ts';
import { fileUri } from '../../ui/local-files.ts';
import { readUserText } from '../../ui/user-text.ts';
import type { LanguageService } from '../language/language-service.ts';

/** True if an object begins in this file. */
export const beginsIn = ({ origin }: RenderedManifest, uri: vscode.Uri): boolean =>
  origin !== undefined && path.relative(origin.file.normalize(), uri.fsPath.normalize()) === '';

/**
 * The rendered objects that a file stands for, by the position that the links above them pass to commands. A template has
 * those that it renders. A base or a patch has one for each of its manifests, or undefined if that leads to none.
 */
export async function objectsOfFile(
  language: Pick<LanguageService, 'manifests'>,
  source: ProjectSource,
  { manifests: rendered }: Pick<RenderedSource, 'manifests'>,
  uri: vscode.Uri,
): Promise<readonly (RenderedManifest | undefined)[]> {
  const own = rendered.filter((object) => beginsIn(object, uri));
  if (source.type === 'chart') return own;

  const manifestsOf = async (file: vscode.Uri): Promise<readonly PlacedManifest[]> =>
    (await language.manifests(await readUserText(file).catch(() => ''), file)).manifests;
  const manifests = await manifestsOf(uri);
  if (own.length > 0) return manifests.map((manifest) => only(own.filter((object) => beginsAt(object, manifest))));

  // A patch names its object as the base does, or as it is rendered.
  const patched = rendered.filter((object) => manifests.some(({ header }) => header.kind === object.header.kind));
  const files = new Set(patched.flatMap(({ origin }) => origin?.file ?? []));
  const bases = new Map(
    await Promise.all([...files].map(async (file) => [file, await manifestsOf(fileUri(file))] as const)),
  );
  const namesOf = (object: RenderedManifest): readonly (string | undefined)[] => [
    object.header.name,
    bases.get(object.origin?.file ?? '')?.find((manifest) => beginsAt(object, manifest))?.header.name,
  ];
  return manifests.map(({ header: { kind, name = '' } }) =>
    only(patched.filter((object) => object.header.kind === kind && namesOf(object).includes(name))),
  );
}

/** A range may end at the start of the next document's first line. */
function beginsAt({ origin }: RenderedManifest, { range: { start, end } }: PlacedManifest): boolean {
  const line = (origin?.line ?? 0) - 1;
  return line >= start.line && (line < end.line || (line === end.line && end.character > 0));
}

const only = <T>(all: readonly T[]): T | undefined => (all.length === 1 ? all[0] : undefined);

/** Some objects of a kustomization with the generated ConfigMaps and Secrets that they name, in the rendering's order. */
export function withGeneratedObjects(
  { manifests }: Pick<RenderedSource, 'manifests'>,
  wanted: readonly RenderedManifest[],
): readonly RenderedManifest[] {
  const isNeeded = ({ header, origin }: RenderedManifest): boolean =>
    origin?.role === 'generator' &&
    wanted.some((user) => user.header.namespace === header.namespace && refersTo(user.body, header, ''));
  return manifests.filter((object) => wanted.includes(object) || isNeeded(object));
}

/** Without a hash, the name may be a container's or a label's too. Then only fields such as `secretName` count. */
function refersTo(value: unknown, header: PlacedManifest['header'], keys: string): boolean {
  const { kind = '', name = '' } = header;
  if (typeof value === 'string') return value === name && (hashSuffix.test(name) || keys.includes(kind.toLowerCase()));
  if (Array.isArray(value)) return value.some((item) => refersTo(item, header, keys));
  if (!isJsonObject(value)) return false;
  return Object.entries(value).some(([key, inner]) => refersTo(inner, header, `${keys}.${key.toLowerCase()}`));
}
