import { decodeText, encodeText, fromByteString, toByteString } from '../../../base/index.ts';
import type { ResourceDefinition } from '../../../kubernetes/api/index.ts';

/** All keys of the API server start with this. Kubernetes: --etcd-prefix. */
export const registryPrefix = '/registry/';

/** What the keys of a resource start with. It ends with /. */
export function prefixOf({ storagePrefix, resource }: ResourceDefinition): string {
  return `${storagePrefix ?? registryPrefix + resource}/`;
}

const notAscii = /[\u0080-\uffff]/;

/** A name as a part of a key. Keys are byte strings, and some names, such as those of Roles, may have any letter. */
export function toKeyText(name: string): string {
  return notAscii.test(name) ? toByteString(encodeText(name)) : name;
}

/** The reverse of toKeyText. */
export function fromKeyText(text: string): string {
  return notAscii.test(text) ? decodeText(fromByteString(text)) : text;
}
