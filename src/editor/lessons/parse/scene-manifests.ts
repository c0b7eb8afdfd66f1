import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';
import { DamagedTextError, isYamlMap, readManifestDocuments, YamlError } from '../../../formats/index.ts';
import { damagedLesson, LessonError } from '../place.ts';
import { readKeepingStrings } from '../yaml-12.ts';

/** An object that sets the scene of a lesson. */
export interface SceneManifest {
  /** What kubectl makes of it: `0400` is 256, and `yes` is true. */
  readonly body: KubernetesObject;
  /** The object to send if the API server refuses `body`: here `yes` is a string. Undefined if there is no difference. */
  readonly withStrings: KubernetesObject | undefined;
}

/**
 * Reads a file of `start` or `broken` as kubectl does. What kubectl would refuse, but YAML 1.2 allows, is read too.
 * An error names the file.
 */
export function readSceneManifests(text: string, file: string): readonly SceneManifest[] {
  const lenient = readKeepingStrings(text)?.flatMap((value) => objectsIn(value, file));
  let strict: readonly KubernetesObject[] = [];
  try {
    strict = [...readManifestDocuments(text)].flatMap((value) => objectsIn(value, file));
  } catch (error) {
    if (error instanceof DamagedTextError) throw damagedLesson(error, file);
    if (!(error instanceof YamlError)) throw error;
    if (lenient === undefined)
      throw new LessonError(file, error.mark.line + 1, error.message.replace(/^yaml: (line \d+: )?/, ''));
  }
  // kubectl also reads nothing between a line `...` and the next `---`.
  if (lenient !== undefined && lenient.length > strict.length)
    return lenient.map((body) => ({ body, withStrings: undefined }));
  return strict.map((body, index) => ({
    body,
    withStrings: jsonEqual(lenient?.[index], body) ? undefined : lenient?.[index],
  }));
}

/** The items of a List, or the document itself. An empty document has none. */
export function objectsIn(value: unknown, file: string): readonly KubernetesObject[] {
  if (value === null) return [];
  const { kind, metadata, items } = isYamlMap(value) ? value : ({} as Readonly<Record<string, undefined>>);
  if (kind === 'List' && Array.isArray(items)) return items.flatMap((item) => objectsIn(item, file));
  if (typeof kind !== 'string' || !isYamlMap(metadata))
    throw new Error(`${file}: each document needs a kind, and metadata with a name indented below it`);
  return [value as KubernetesObject];
}
