import { isJsonObject, type JsonObject, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { goTimeOf, readManifestDocuments, readYaml, type YamlScalar } from '../../../formats/index.ts';
import { expectKind } from './check-form.ts';

/*
 * kustomize reads resources and patches with version 3 of Go's library, in which `on` and `yes` are strings, and a date
 * is a time. Only names and annotations stay as they are written.
 */

/** The objects in a file of resources, also those inside a List. Throws with upstream's texts. */
export function readResources(text: string): readonly KubernetesObject[] {
  const written = documentsOf(text, (source, value) => (value === null ? null : source));
  return documentsOf(text, withTimes).flatMap((document, index) => unpack(document, written[index]));
}

/** The strategic merge patches of a text, or one list with the steps of a JSON patch. name: for errors. */
export function readPatches(text: string, name: string): readonly (JsonObject | readonly unknown[])[] {
  try {
    const [first = [], ...others] = documentsOf(text, withTimes);
    if (!Array.isArray(first) || others.length > 0) return readResources(text) as unknown as JsonObject[];
    return [(readYaml(text) ?? []) as readonly unknown[]]; // only here, `yes` is true
  } catch (error) {
    throw new Error(`unable to parse SM or JSON patch from [${name}]: ${messageOf(error)}`);
  }
}

const withTimes = (source: string, value: YamlScalar): YamlScalar => goTimeOf(source) ?? value;

function documentsOf(text: string, onPlain: typeof withTimes): readonly unknown[] {
  return [...readManifestDocuments(text, { version: 3, onPlain })].filter((document) => document !== null);
}

/** written: the same document with the source of each scalar. */
function unpack(document: unknown, written: unknown): readonly KubernetesObject[] {
  if (!isJsonObject(document) || !isJsonObject(written)) throw new Error('missing Resource metadata');
  const { apiVersion, kind, items } = written;
  if (typeof kind === 'string' && kind.endsWith('List') && items !== undefined) {
    expectKind(items, 'SequenceNode');
    const values = (document['items'] ?? []) as readonly unknown[];
    return values.flatMap((item, index) => (item === null ? [] : unpack(item, (items as readonly unknown[])[index])));
  }
  const { metadata } = written;
  if (!isJsonObject(metadata)) throw new Error('missing Resource metadata');
  const { name, namespace, annotations } = metadata;
  for (const value of [apiVersion, kind, name, namespace]) expectKind(value, 'ScalarNode');
  if (!kind || !name) throw new Error(`missing ${kind ? 'metadata.name' : 'kind'} in object`);
  expectKind(annotations, 'MappingNode');
  const strings = Object.entries(annotations ?? {}).map(([key, value]) => [
    key,
    typeof value === 'string' ? value : '',
  ]);
  const own = {
    ...(document['metadata'] as JsonObject),
    name,
    namespace: namespace ?? undefined,
    annotations: strings.length === 0 ? undefined : Object.fromEntries(strings),
  };
  const present = Object.fromEntries(Object.entries(own).filter(([, value]) => value !== undefined));
  const object = { ...document, apiVersion: apiVersion ?? undefined, kind, metadata: present };
  return [object as unknown as KubernetesObject];
}
