import { decodeText, deepFreeze } from '../../base/index.ts';
import { encodedJson, type KubernetesObject, rememberEncodedJson } from '../../api/index.ts';
import type { KeyValue, StoredValue } from '../../etcd/index.ts';

/**
 * Objects whose old revisions are not kept on disk. Leases and Events change all the time, and nobody looks at their
 * past. A deleted Secret must not stay on the disk for long.
 */
export const keysWithoutPast: readonly string[] = ['/registry/leases/', '/registry/events/', '/registry/secrets/'];

/** A frozen object for the store. It is encoded only once for the log, all answers and all watches. */
export function toStoredValue(object: KubernetesObject): StoredValue {
  return new ObjectValue(object);
}

class ObjectValue implements StoredValue {
  readonly object: KubernetesObject;

  constructor(object: KubernetesObject) {
    this.object = object;
  }

  bytes(): Uint8Array {
    return encodedJson(this.object);
  }
}

/** Makes a stored value from bytes that recovery has read. They are parsed when somebody first needs the object. */
export function reviveStoredValue(bytes: Uint8Array): StoredValue {
  return new RevivedValue(bytes);
}

/** A class needs less memory than closures. A large database has hundreds of thousands of these. */
class RevivedValue implements StoredValue {
  private readonly encoded: Uint8Array;
  private parsed: KubernetesObject | undefined;

  constructor(bytes: Uint8Array) {
    this.encoded = bytes;
  }

  get object(): KubernetesObject {
    this.parsed ??= parseObject(this.encoded);
    return this.parsed;
  }

  bytes(): Uint8Array {
    return this.encoded;
  }
}

/** The frozen object of a key in the store. */
export function objectOf(keyValue: KeyValue): KubernetesObject {
  const known = keyValue.value.object as KubernetesObject | undefined;
  return known ?? parseObject(keyValue.value.bytes());
}

function parseObject(bytes: Uint8Array): KubernetesObject {
  const object = deepFreeze(JSON.parse(decodeText(bytes)) as KubernetesObject);
  rememberEncodedJson(object, bytes);
  return object;
}
