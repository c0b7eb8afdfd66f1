// Decides which places of a document are public. In a Secret, only those are that this file lists.
import type { OutlineNode } from './yaml-outline.ts';

/**
 * What a node holds. object, metadata, labels, annotations: fields, whose keys decide. word: one public scalar.
 * public: a part of another kind. note: hidden here, but probably no secret. secret, encoded: hidden everywhere.
 */
export type Place =
  'object' | 'metadata' | 'labels' | 'annotations' | 'word' | 'public' | 'note' | 'secret' | 'encoded';

/** What the whole text of a document says, with its comments. */
export interface DocumentKinds {
  readonly hasSecret: boolean;
  readonly hasConfigMap: boolean;
  readonly hasKind: boolean;
}

/** Also a mistyped one, but not SecretStore. */
export const secretKind: RegExp = /^sec\w{2,4}$/i;
/** `data`, `stringData` and the like. */
export const dataKey: RegExp = /^(?!meta)\w*data$/i;
const headerKey = /^(?:apiVersion|kind|type|immutable)$/i;
/** These may have lost their indentation below `metadata`, or the fields of the header may have gained some. */
const metadataPlaces = new Map<string, Place>([
  ...['name', 'generatename', 'namespace', 'uid', 'resourceversion', 'creationtimestamp'].map(
    (key) => [key, 'word'] as const,
  ),
  ['labels', 'labels'],
  ['annotations', 'annotations'],
  ['finalizers', 'public'],
  ['ownerreferences', 'public'],
]);
const otherKindsKey = /^(?:metadata|spec|status|rules|subjects|roleRef)$/i;
/** A setting for a tool, such as `helm.sh/hook: pre-install`. */
const toolsAnnotation = /^[\w.-]+\/[\w.-]+=[\w.,/-]*$/;

/** The place of each node of one document. */
export function findPlaces(nodes: readonly OutlineNode[], document: DocumentKinds): Map<OutlineNode, Place> {
  const kinds = kindsOfKeys(nodes);
  const places = new Map<OutlineNode, Place>();
  /** The maps whose last field was `data`. Its entries may have lost their indentation. */
  const afterData = new Map<OutlineNode | undefined, Place>();
  // Until the first field of an object, the lines may be the rest of a Secret after a stray `---`.
  let isStrict = true;

  const placeOfField = (node: OutlineNode, around: Place): Place => {
    const key = node.value.content;
    const kind = kinds.get(node);
    const isOfSecret = kind === undefined ? document.hasSecret : secretKind.test(kind) || kind === 'configmap';
    const isOfOther = around === 'object' && otherKindsKey.test(key) && !(isOfSecret && document.hasSecret);
    const isField = isOfOther || headerKey.test(key) || /^(?:metadata|items)$/i.test(key);
    if (isField) {
      isStrict = document.hasSecret || !document.hasKind;
      if (around === 'object') afterData.delete(node.parent);
    }

    const ofData = afterData.get(node.parent);
    if (ofData !== undefined) return ofData;
    if (isOfOther) return 'public';
    if (isField) return headerKey.test(key) ? 'word' : key === 'items' ? 'object' : 'metadata';
    return isStrict ? (metadataPlaces.get(key.toLowerCase()) ?? 'secret') : 'public';
  };

  const placeOfKey = (node: OutlineNode, around: Place): Place => {
    const key = node.value.content;
    if (dataKey.test(key) && (isStrict || (around === 'object' && !document.hasConfigMap))) {
      const place = key === 'data' && !document.hasConfigMap ? 'encoded' : 'secret';
      afterData.set(node.parent, place);
      return place;
    }
    if (around === 'object' || around === 'metadata') return placeOfField(node, around);
    if (around === 'public') return around;
    if (around === 'word' || afterData.has(node.parent)) return 'secret';
    return around === 'labels' || toolsAnnotation.test(`${key}=${node.scalar?.content}`) ? 'word' : 'note';
  };

  for (const node of nodes) {
    const { type, parent, value } = node;
    const around = (parent && places.get(parent)) ?? 'object';
    if (around === 'secret' || around === 'encoded' || around === 'note') places.set(node, around);
    else if (type === 'key') places.set(node, placeOfKey(node, around));
    else if (type !== 'scalar') places.set(node, around);
    else if (around === 'word' && (parent?.scalar ?? value) === value) places.set(node, 'public');
    else if (around === 'public' || (!isStrict && !afterData.has(parent))) places.set(node, 'public');
    else places.set(node, parent?.scalar === value ? 'note' : 'secret');
  }
  return places;
}

/** The kind of the object to which each key belongs. Where a `---` is missing, a repeated key starts the next one. */
function kindsOfKeys(nodes: readonly OutlineNode[]): ReadonlyMap<OutlineNode, string | undefined> {
  const lastObjects = new Map<OutlineNode | undefined, { readonly keys: Set<string>; kind: string | undefined }>();
  const objects = nodes
    .filter(({ type }) => type === 'key')
    .map((node) => {
      const key = node.value.content.toLowerCase();
      const last = lastObjects.get(node.parent);
      const object = last && !last.keys.has(key) ? last : { keys: new Set<string>(), kind: last?.kind };
      lastObjects.set(node.parent, object);
      object.keys.add(key);
      if (key === 'kind') object.kind = node.scalar?.content.slice(0, 64).toLowerCase();
      return { node, object };
    });
  return new Map(objects.map(({ node, object }) => [node, object.kind]));
}
