/** The form of the objects of a manifest. Kubernetes: cli-runtime's decoder, and kubectl's validation. */
import { aggregateText, jsonKind } from '../../base/index.ts';
import { isYamlMap, readManifestDocuments, type YamlMap } from '../../formats/index.ts';
import { fail } from '../errors.ts';

const invalid = (problem: string): never => fail(`error validating "": error validating data: ${problem}`);

/** True for a document that stands for the objects in its `items`. */
export function isList(document: YamlMap): boolean {
  const { kind, items } = document;
  return typeof kind === 'string' && kind.endsWith('List') && Array.isArray(items);
}

/** Throws unless a value is an object that says of which kind it is. */
export function checkTypeMeta(object: unknown): void {
  if (!isYamlMap(object)) return invalid('invalid object to validate');
  const problems = ['apiVersion', 'kind'].flatMap((field) => {
    if (!object[field]) return `${field} not set`;
    return typeof object[field] === 'string' ? [] : `${field} isn't string type`;
  });
  if (problems.length > 0) invalid(aggregateText(problems));
}

/** Throws if a field of the metadata that Helm works with is of the wrong kind. */
export function checkMetadata(object: unknown, fields = ['name', 'namespace', 'labels', 'annotations']): void {
  const metadata = isYamlMap(object) ? (object['metadata'] ?? {}) : {};
  const refuse = (value: unknown, field: string, type: string): never =>
    fail(
      `unable to decode "": json: cannot unmarshal ${jsonKind(value)} into Go struct field ${field} of type ${type}`,
      typeof value !== 'object' && type === 'string'
        ? 'YAML reads y, no and 123 as other things than texts. Put the value in quotes.'
        : '',
    );
  if (!isYamlMap(metadata)) return refuse(metadata, 'metadataOnlyObject.metadata', 'v1.ObjectMeta');
  for (const field of fields) {
    const [value, path] = [metadata[field] ?? null, `ObjectMeta.metadata.${field}`];
    const isMap = field === 'labels' || field === 'annotations';
    if (isMap && value !== null && !isYamlMap(value)) refuse(value, path, 'map[string]string');
    for (const inner of isMap ? Object.values(value ?? {}) : [value])
      if (inner !== null && typeof inner !== 'string') refuse(inner, path, 'string');
  }
}

/** Checks a manifest that was just rendered. Stored ones are not checked: a release must always open again. */
export function checkNewManifest(manifest = ''): void {
  for (const document of readManifestDocuments(manifest)) {
    if (!isYamlMap(document)) continue;
    for (const object of isList(document) ? [document, ...(document['items'] as unknown[])] : [document]) {
      checkTypeMeta(object);
      checkMetadata(object);
    }
    const { kind, apiVersion } = document;
    if (kind === 'List' && apiVersion !== 'v1') fail(`no matches for kind "List" in version "${apiVersion}"`);
  }
}
