import { readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { decodeTextFile, toYaml } from '../../../formats/index.ts';
import { realClock, writeUserFile } from '../../../platform/real/index.ts';
import type { Kubeconfig } from '../kubeconfig/kubeconfig.ts';
import { parseKubeconfig } from '../kubeconfig/load-kubeconfig.ts';
import { mergeLabEntries } from '../kubeconfig/merge-lab-entries.ts';

/** The CA (PEM) of the lab with this data folder. Undefined if no lab has run there. */
export function readLabAuthority(labFolder: string): string | undefined {
  return readIfFile(path.join(labFolder, 'pki', 'ca.crt'))?.toString();
}

/** The data folder of a lesson's second lab. */
export const secondLabFolder = (lessonFolder: string): string => `${lessonFolder}.cluster`;

/** Writes the entries of a lab's kubeconfig into a file, and keeps the user's own. See mergeLabEntries. */
export async function saveLabEntries(file: string, text: string, log?: (line: string) => void): Promise<void> {
  if (readIfFile(file)?.toString() === text) return;
  const old = readOrBackUpKubeconfig(file, (copy) =>
    log?.(`${file} is not a valid kubeconfig, and is replaced. A copy is in ${copy}`),
  );
  if (old === undefined) return writeUserFile(file, text, 0o600);
  const merged = mergeLabEntries(old, parseKubeconfig(text));
  const [before, after] = [old, merged].map((config) => JSON.stringify(config['current-context']));
  if (before !== after) log?.(`The current context of ${file} was ${before}, and is now the lab's: ${after}`);
  if (!isDeepStrictEqual(old, merged)) await writeKubeconfigFile(file, merged);
}

/** Undefined if the file is missing, empty or damaged. A damaged one is copied first, so the caller may replace it. */
export function readOrBackUpKubeconfig(file: string, onCopy?: (copy: string) => void): Kubeconfig | undefined {
  const bytes = readIfFile(file);
  if (bytes === undefined || bytes.length === 0) return undefined;
  try {
    return parseKubeconfig(decodeTextFile(bytes, file));
  } catch {
    const copy = `${file}.before-drydock-${realClock.nowMs()}`;
    writeFileSync(copy, bytes, { mode: 0o600, flag: 'wx', flush: true });
    onCopy?.(copy);
    return undefined;
  }
}

/** Replaces a kubeconfig in one step. A new file gets mode 0600. */
export function writeKubeconfigFile(file: string, config: Kubeconfig): Promise<void> {
  return writeUserFile(file, toYaml({ apiVersion: 'v1', kind: 'Config', ...config }), 0o600);
}

const readIfFile = (file: string): Buffer | undefined =>
  statSync(file, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(file) : undefined;
