import { deepFreeze, encodeText, messageOf, serverText, toByteString } from '../../../base/index.ts';
import {
  apiVersionOf,
  decodeStrict,
  fieldErrorBody,
  type KubernetesObject,
  newStatusError,
  type ResourceDefinition,
  schemaOf,
  type StatusError,
} from '../../../kubernetes/api/index.ts';
import { crc32 } from '../../../platform/index.ts';
import type { KeyValue, StoredValue } from '../../etcd/index.ts';
import { withRevision } from './cache-event.ts';
import { fromKeyText } from './keys.ts';
import { isWrittenHere, reviveStoredValue } from './stored-object.ts';

/** A value under /registry that the API server can't use. Anybody with etcdctl can write one. */
export class Unreadable {
  readonly message: string;

  constructor(key: string, why: string) {
    const shown = fromKeyText(key);
    this.message = `the value of ${shown} in etcd can't be read: ${why}. Mend it, or remove it with: etcdctl del ${shown}`;
  }

  /** The answer to a request for the object. Kubernetes: storage.NewCorruptObjError. */
  refusal(): StatusError {
    return newStatusError(500, 'StorageReadError', `StorageError: corrupt object: ${this.message}`);
  }
}

/** Reads the values of one resource. */
export interface ValueReader {
  /** The frozen object. The key says its namespace and name. */
  read(keyValue: KeyValue, namespace: string, name: string): KubernetesObject | Unreadable;
  /** True if the value would be encrypted differently now. */
  isStale(keyValue: KeyValue): boolean;
}

/** What a reader needs of the encryption. */
export interface ValueCipher {
  decrypt(key: string, stored: Uint8Array): Uint8Array;
  isStale(key: string, value: StoredValue): boolean;
}

/** Values that may come from another writer are checked, and get their defaults. */
export function valueReader(definition: ResourceDefinition, cipher: ValueCipher): ValueReader {
  return {
    read(keyValue, namespace, name) {
      const { key, value: stored, modRevision } = keyValue;
      try {
        const value =
          stored.object === undefined ? reviveStoredValue(cipher.decrypt(key, stored.bytes()), modRevision) : stored;
        if (isWrittenHere(value, modRevision)) return value.object as KubernetesObject;
        if (value.object === undefined) return new Unreadable(key, whyNoObject(value.bytes()));
        return deepFreeze(checked(definition, identified(value.object as KubernetesObject, keyValue, namespace, name)));
      } catch (error) {
        return new Unreadable(key, messageOf(error));
      }
    },
    isStale: ({ key, value }) => cipher.isStale(key, value),
  };
}

/** True for a value that upstream's API server has written. It starts with k8s and a zero. */
export function isProtobuf(bytes: Uint8Array): boolean {
  return toByteString(bytes.subarray(0, 4)) === 'k8s\0';
}

function whyNoObject(bytes: Uint8Array): string {
  return isProtobuf(bytes)
    ? serverText('it is protobuf, as a real cluster writes it, and Drydock reads only JSON')
    : 'it is not a JSON object with metadata';
}

/** Adds what a person leaves out of the metadata. Each server must add the same. Throws if a name is wrong. */
function identified(object: KubernetesObject, keyValue: KeyValue, namespace: string, name: string): KubernetesObject {
  const { metadata } = object;
  const [ownName, ownNamespace] = [metadata.name ?? name, metadata.namespace ?? namespace];
  if (ownName !== name) throw new Error(`its name is ${JSON.stringify(ownName)}, not that of its key`);
  if (ownNamespace !== namespace)
    throw new Error(`its namespace is ${JSON.stringify(ownNamespace)}, not that of its key`);
  if (metadata.name && metadata.uid && metadata.creationTimestamp && (metadata.namespace ?? '') === namespace)
    return metadata.resourceVersion === String(keyValue.modRevision)
      ? object
      : withRevision(object, keyValue.modRevision);
  const whole = {
    ...metadata,
    name,
    ...(namespace === '' ? {} : { namespace }),
    uid: metadata.uid || uidOf(keyValue),
    creationTimestamp: metadata.creationTimestamp || '1970-01-01T00:00:00Z',
  };
  return withRevision({ ...object, metadata: whole }, keyValue.modRevision);
}

function uidOf({ key, createRevision }: KeyValue): string {
  const hex = (number: number, digits: number) => number.toString(16).padStart(digits, '0');
  return `${hex(crc32(encodeText(key)), 8)}-0000-4000-8000-${hex(createRevision, 12)}`;
}

/**
 * Throws if controllers can't work with the object: it has another kind or wrong types, or lacks a required field.
 * Some other rules hold only for new objects. They are checked only for workloads: with a selector that does not fit
 * its template, a controller would make pods for ever.
 */
function checked(definition: ResourceDefinition, object: KubernetesObject): KubernetesObject {
  const { kind, custom, strategy } = definition;
  if (object.kind !== kind || (custom === undefined && object.apiVersion !== apiVersionOf(definition)))
    throw new Error(`it is not a ${kind} of ${apiVersionOf(definition)}`);
  if (custom !== undefined) {
    const metadata = typed(object.metadata, 'io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta');
    return metadata === object.metadata ? object : { ...object, metadata };
  }
  const whole = strategy.defaults(typed(object, definition.schema));
  const isWorkload = definition.group === 'apps' || definition.group === 'batch' || kind === 'ReplicationController';
  const wrong = strategy.validateCreate(whole).find(({ type }) => isWorkload || type === 'Required');
  if (wrong !== undefined) throw new Error(`${wrong.field}: ${fieldErrorBody(wrong)}`);
  return whole;
}

/**
 * Throws if a type is wrong. Empty fields stay: a controller in this process must read what it wrote, or it would write
 * it again and again.
 */
function typed<T extends object>(value: T, schemaName: string): T {
  const schema = schemaOf(schemaName);
  const decoded = schema === undefined ? value : (decodeStrict(value, schema).value as T);
  return onlyOmits(value, decoded) ? value : decoded;
}

/** True if decoding has added no field, changed no type and removed no null. */
function onlyOmits(given: unknown, decoded: unknown): boolean {
  if (given === decoded) return true;
  if (given === null || given === undefined) return false;
  if (decoded === undefined) return true;
  if (typeof given !== 'object' || typeof decoded !== 'object') return typeof given === typeof decoded;
  const [before, after] = [given, decoded] as [Record<string, unknown>, Record<string, unknown>];
  for (const key in after) if (!onlyOmits(before[key], after[key])) return false;
  for (const key in before) if (before[key] === null && after[key] !== null) return false;
  return true;
}
