import type * as vscode from 'vscode';
import type { PlacedManifest } from '../../../language/index.ts';
import type { LanguageService } from '../language/language-service.ts';
import { t } from '../../ui/l10n.ts';
import { readUserText, replacementCharacter, sayReadError } from '../../ui/user-text.ts';
import type { ManifestInFile } from './manifest-in-file.ts';

/** A document, file or folder that a command leaves out. */
export interface Skipped {
  readonly uri: vscode.Uri;
  /** The first line is 1. Undefined: the whole file. */
  readonly line?: number;
  /** In the user's language. */
  readonly reason: string;
}

/** What a command can send, and what it leaves out. */
export interface FoundManifests {
  readonly manifests: readonly ManifestInFile[];
  readonly skipped: readonly Skipped[];
}

/** Reads the manifests of a file, open or closed. A file that can't be read, or has no manifest, is skipped. */
export async function readManifests(language: LanguageService, uri: vscode.Uri): Promise<FoundManifests> {
  let text: string;
  try {
    text = await readUserText(uri);
  } catch (error) {
    return { manifests: [], skipped: [{ uri, reason: sayReadError(error) }] };
  }
  const { manifests, skipped } = await language.manifests(text, uri);
  if (manifests.length + skipped.length === 0)
    return { manifests: [], skipped: [{ uri, reason: t('It has no Kubernetes manifest.') }] };
  return {
    manifests: manifests.map((manifest) => ({ uri, text, manifest: refuseLostLetters(manifest, text) })),
    skipped: skipped.map((document) => ({ uri, ...document })),
  };
}

/** A file in CP949 that was once saved by an editor that read it as UTF-8 is valid UTF-8, but has lost its letters. */
function refuseLostLetters(manifest: PlacedManifest, text: string): PlacedManifest {
  const { body, ...rest } = manifest;
  if (!text.includes(replacementCharacter) || !JSON.stringify(body ?? '').includes(replacementCharacter))
    return manifest;
  const lines = text.split('\n');
  const from = manifest.range.start.line;
  const at = lines.findIndex((line, index) => index >= from && /^(?!\s*#).*\ufffd/.test(line));
  const problem = t(
    'Line {0} has �: its letters were lost when a file in another encoding, such as CP949, was read as UTF-8. Type them again.',
    Math.max(at, from) + 1,
  );
  return { ...rest, problem };
}
