import type { KubernetesObject } from '../../../kubernetes/api/index.ts';

/** Which objects of a resource somebody wants. The first three fields find them without checking all others. */
export interface Selection {
  /** undefined: all namespaces. '': the resource has none. */
  readonly namespace?: string;
  /** From the path, or from the fieldSelector metadata.name=…. matches checks the rest. */
  readonly name?: string;
  /** A field with an index, for example spec.nodeName of pods. */
  readonly indexed?: { readonly field: string; readonly value: string };
  /** Checks everything except the namespace. If undefined, all objects match. */
  readonly matches?: (object: KubernetesObject) => boolean;
}

/** A field that the cache of a resource has an index for. */
export interface IndexedField {
  readonly field: string;
  readonly value: (object: KubernetesObject) => string;
}
