import { decodeText, deepFreeze } from '../../../base/index.ts';
import { encodedJson, type KubernetesObject, rememberEncodedJson } from '../../../kubernetes/api/index.ts';
import type { StoredValue } from '../../etcd/index.ts';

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

/** The object that toStoredValue has got. Undefined for any other value. */
export function ownObjectOf(value: StoredValue): KubernetesObject | undefined {
  return value instanceof ObjectValue ? value.object : undefined;
}

/**
 * Makes a stored value from bytes that were read or received. They are parsed when somebody first needs the object.
 * Its resourceVersion is modRevision, whatever the bytes say. It is undefined if the bytes are no object with metadata.
 */
export function reviveStoredValue(bytes: Uint8Array, modRevision: number): StoredValue {
  return new RevivedValue(bytes, modRevision);
}

/** A class needs less memory than closures. A large database has hundreds of thousands of these. */
class RevivedValue implements StoredValue {
  private readonly encoded: Uint8Array;
  private readonly modRevision: number;
  private parsed: KubernetesObject | undefined;
  isStamped = false;

  constructor(bytes: Uint8Array, modRevision: number) {
    this.encoded = bytes;
    this.modRevision = modRevision;
  }

  get object(): KubernetesObject | undefined {
    if (this.parsed !== undefined) return this.parsed;
    const object = parseObject(this.encoded);
    if (object === undefined) return undefined;
    const resourceVersion = String(this.modRevision);
    this.isStamped = object.metadata.resourceVersion !== resourceVersion;
    if (this.isStamped) Object.assign(object.metadata, { resourceVersion });
    else rememberEncodedJson(object, this.encoded);
    this.parsed = deepFreeze(object);
    return this.parsed;
  }

  bytes(): Uint8Array {
    return this.encoded;
  }
}

/** True if the value contains its own revision. Only an API server with the store in its process can know that. */
export function isWrittenHere(value: StoredValue, modRevision: number): boolean {
  const object = value.object as KubernetesObject | undefined;
  return (
    Number(object?.metadata.resourceVersion) === modRevision && !(value instanceof RevivedValue && value.isStamped)
  );
}

function parseObject(bytes: Uint8Array): KubernetesObject | undefined {
  try {
    const object = JSON.parse(decodeText(bytes)) as KubernetesObject;
    const { metadata } = object;
    return typeof metadata === 'object' && metadata !== null && !Array.isArray(metadata) ? object : undefined;
  } catch {
    return undefined;
  }
}
