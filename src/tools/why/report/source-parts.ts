import { fieldsOf, listOf, textOf } from '../../../base/index.ts';
import { cleanText, decodeTextFile, readYaml, toolOfFile } from '../../../formats/index.ts';
import { type AppliedFile, suppliedMark } from '../../../formats/messages/index.ts';
import type { Files, Machine } from '../../shared/index.ts';
import type { AppliedRendering, AppliedRenderings } from '../applied-renderings.ts';
import { showPath } from '../origins.ts';
import type { ChosenItem } from './choose-items.ts';
import { type Part, ranks } from './part.ts';
import type { Reading } from './values/reading.ts';

const sourcesMax = 3;
const filesMax = 10;
const fileLengthMax = 65_536;

interface SourceFile {
  readonly path: string;
  readonly reading: Reading;
  readonly rank: number;
}

/**
 * What the chosen objects were rendered from, and what has failed to apply: kustomizations with their patches, values
 * files and templates. A generator's files are never shown. Never rejects.
 */
export async function sourceParts(
  machine: Machine,
  renderings: AppliedRenderings,
  chosen: readonly ChosenItem[],
  recent: readonly AppliedFile[],
): Promise<readonly Part[]> {
  const wanted = new Map<AppliedRendering, ChosenItem[]>();
  const want = (found: AppliedRendering | undefined, ...items: readonly ChosenItem[]): void => {
    if (found !== undefined && found.source.type !== 'manifests' && (wanted.has(found) || wanted.size < sourcesMax))
      wanted.set(found, [...(wanted.get(found) ?? []), ...items]);
  };
  const failed = recent.findLast(({ source, error }) => source?.type === 'kustomization' && error !== '')?.source;
  want(failed && (await renderings.ofSource(failed)));
  for (const item of chosen) want(await renderings.of({ kind: item.kind, ...item.object.metadata }), item);

  const parts = new Map<string, Part>();
  for (const [applied, items] of wanted)
    for (const { path, reading, rank } of await filesOf(machine.files, applied, items).catch(() => [])) {
      const body = parts.has(path) || parts.size >= filesMax ? '' : await readShownText(machine.files, path);
      const name = await showPath(machine, path);
      if (body !== '') parts.set(path, { section: 'sources', name, body, reading, rank, bytesMax: 1200 });
    }
  return [...parts.values()];
}

async function filesOf(
  files: Files,
  { source, rendering }: AppliedRendering,
  items: readonly ChosenItem[],
): Promise<readonly SourceFile[]> {
  const rank = (items[0]?.rank ?? ranks.subject) + 2;
  if (source.type === 'kustomization') {
    const found: SourceFile[] = [];
    for (const path of rendering.inputs.filter(
      (each) => toolOfFile(each.replaceAll('\\', '/'), () => '') === 'kustomize',
    )) {
      const patches = patchesOf(await readShownText(files, path)).map((name) => files.resolve(path, '..', name));
      found.push({ path, reading: 'kustomization', rank });
      // Only what kustomize has read, because it refuses a file outside the kustomization's folder.
      for (const patch of patches.filter((each) => rendering.inputs.includes(each)))
        found.push({ path: patch, reading: 'patch', rank });
    }
    return found;
  }
  if (source.type !== 'chart') return [];

  const { indexOfLive } = await import('../../../project/index.ts');
  const traced = 'failure' in rendering ? [] : (await rendering.trace()).objects;
  const objects = traced.map(({ object }) => object);
  const templates = items.flatMap((item): readonly SourceFile[] => {
    const start = traced[indexOfLive(objects, { ...item.object, kind: item.kind })]?.originOf([]);
    return start?.role === 'template' ? [{ path: start.file, reading: 'manifest', rank: item.rank + 4 }] : [];
  });
  const values = [...source.valuesFiles.toReversed(), files.join(source.folder, 'values.yaml')];
  return [...values.map((path): SourceFile => ({ path, reading: 'data', rank })), ...templates];
}

/** The files that a kustomization names as its patches. Empty if its YAML is broken. */
function patchesOf(text: string): readonly string[] {
  try {
    const fields = fieldsOf(readYaml(text));
    const entries = ['patches', 'patchesStrategicMerge', 'patchesJson6902'].flatMap((key) => listOf(fields[key]));
    return entries.map((entry) => (typeof entry === 'string' ? entry : textOf(fieldsOf(entry)['path'])));
  } catch {
    return [];
  }
}

/** Empty for a file that is gone, too long for the masker, no text, or a lesson's solution. */
async function readShownText(files: Files, path: string): Promise<string> {
  const text = await files.read(path).then(decodeTextFile, () => '');
  const isShown = text.length <= fileLengthMax && !text.includes('\0') && !cleanText(text).startsWith(suppliedMark);
  return isShown ? cleanText(text) : '';
}
