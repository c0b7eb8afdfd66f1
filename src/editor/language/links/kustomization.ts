import { isMap, isSeq, type Node } from 'yaml';
import type { PlacedDocument } from '../documents/document.ts';
import { stringAt, valueOf } from '../documents/nodes.ts';

/** What a kustomization.yaml says about the manifests of its folder. */
export interface Kustomization {
  /** Files that only have the changed fields of objects, not whole manifests. */
  readonly patches: readonly string[];
  /** Objects that kustomize makes without a manifest. */
  readonly generated: readonly { readonly kind: string; readonly name: string }[];
}

/** Reads a file if it is a kustomization. */
export function readKustomization(file: string, documents: readonly PlacedDocument[]): Kustomization | undefined {
  if (!/(^|\/)kustomization\.ya?ml$/i.test(file)) return undefined;
  const root = documents[0]?.document.yaml.contents;
  if (!isMap(root)) return undefined;
  const folder = file.slice(0, file.lastIndexOf('/') + 1);
  const items = (key: string): readonly Node[] => {
    const list = valueOf(root, key);
    return isSeq(list) ? (list.items as readonly Node[]) : [];
  };
  /** An item is a text, or a map with the text in a field. */
  const texts = (list: string, key: string) =>
    items(list).flatMap((item) => stringAt(item, key) ?? stringAt(item) ?? []);
  const names = (list: string, kind: string) => texts(list, 'name').map((name) => ({ kind, name }));
  return {
    patches: [...texts('patches', 'path'), ...texts('patchesStrategicMerge', 'path')].map(
      (path) => folder + path.replace(/^\.\//, ''),
    ),
    generated: [...names('configMapGenerator', 'ConfigMap'), ...names('secretGenerator', 'Secret')],
  };
}
