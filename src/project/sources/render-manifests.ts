import { messageOf } from '../../base/index.ts';
import {
  decodeTextFile,
  locateManifestDocuments,
  type LocatedYaml,
  type SourcePlace,
  toYaml,
  type TracedObject,
  YamlError,
} from '../../formats/index.ts';
import type { ManifestsSource } from '../../formats/messages/index.ts';
import { isJsonObject } from '../../kubernetes/api/index.ts';
import { placeOfMark, type RenderHost, type RenderResult, startOf } from './rendering.ts';

type Path = Parameters<LocatedYaml['fieldAt']>[0];

/** A document that is no object. The message is kubectl's. */
class InvalidDocument extends Error {
  readonly place: SourcePlace;

  constructor(message: string, place: SourcePlace) {
    super(message);
    this.place = place;
  }
}

/** Reads plain manifests. Each field's origin is its own line. */
export async function renderManifests({ files }: RenderHost, source: ManifestsSource): Promise<RenderResult> {
  const traced: TracedObject[] = [];
  for (const file of source.files) {
    try {
      for (const document of locateManifestDocuments(decodeTextFile(await files.read(file))))
        for (const each of objectsIn(file, document, document.value, [])) traced.push(each);
    } catch (error) {
      return { failure: { message: messageOf(error), place: placeOfError(file, error) } };
    }
  }
  const objects = traced.map(({ object }) => object);
  return {
    objects,
    get text() {
      return objects.map((object) => toYaml(object)).join('---\n');
    },
    trace: async () => ({ objects: traced, notes: [] }),
  };
}

function placeOfError(file: string, error: unknown): SourcePlace {
  if (error instanceof InvalidDocument) return error.place;
  return error instanceof YamlError ? placeOfMark(file, error.mark) : startOf(file);
}

/** The object at a path of a document, or the items of its List. */
function objectsIn(file: string, document: LocatedYaml, value: unknown, at: Path): readonly TracedObject[] {
  if (value === null && at.length === 0) return [];
  const originOf: TracedObject['originOf'] = (path) => {
    const field = document.fieldAt([...at, ...path]);
    return field && { file, line: field.line, column: field.column, role: 'manifest', steps: [] };
  };
  const refuse = (problem: string): never => {
    const { line, column } = originOf([]) ?? startOf(file);
    throw new InvalidDocument(problem, { file, line, column });
  };
  if (!isJsonObject(value)) return refuse('invalid object to validate');
  const missing = ['apiVersion', 'kind'].filter((key) => typeof value[key] !== 'string');
  if (missing.length > 0) return refuse(missing.map((key) => `${key} not set`).join(', '));
  const { items } = value;
  if (!Array.isArray(items)) return [{ object: value, originOf }];
  return items.flatMap((item, index) => objectsIn(file, document, item, [...at, 'items', index]));
}
