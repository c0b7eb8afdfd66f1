import { deepFreeze } from '../../../base/index.ts';
import type {
  KubernetesObject,
  ObjectSchema,
  ResourceDefinition,
  StorageConversion,
} from '../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../watchcache/index.ts';

/** A served version of a resource, and its storage. */
export interface Endpoint {
  readonly definition: ResourceDefinition;
  readonly group: string;
  readonly resource: string;
  /** For example apps/v1. */
  readonly apiVersion: string;
  readonly cache: ResourceCache;
  /** Checks bodies that come from outside. Undefined if the kind has no schema. */
  readonly schema: ObjectSchema | undefined;
  /** Set if the store has another version or group than the served one. */
  readonly conversion: Conversion | undefined;
}

/** Converts between the served and the stored version. fromStored returns the same frozen object each time. */
export interface Conversion {
  toStored(object: KubernetesObject): KubernetesObject;
  fromStored(object: KubernetesObject): KubernetesObject;
  /** Set if a webhook converts. Then fromStored throws NotConverted if the object was not converted yet. */
  readonly remote?: RemoteConversion;
}

/** A conversion that takes time. Kubernetes: conversion webhooks. */
export interface RemoteConversion {
  /** Converts these objects, so that fromStored can return them. Rejects with a StatusError. */
  makeReady(stored: readonly KubernetesObject[]): Promise<void>;
  /** Converts an object for the store. After that, fromStored returns the original object for it. */
  toStored(object: KubernetesObject): Promise<KubernetesObject>;
}

/** Says that an object must be converted first. The request then starts again. */
export class NotConverted extends Error {
  readonly stored: KubernetesObject;
  constructor(stored: KubernetesObject) {
    super('the object has not been converted yet');
    this.stored = stored;
  }
}

/** An object in the version of this endpoint. */
export function present(endpoint: Endpoint, object: KubernetesObject): KubernetesObject {
  return endpoint.conversion === undefined ? object : endpoint.conversion.fromStored(object);
}

/** A definition's conversion. Each object is converted only once. */
export function rememberingConversion(conversion: StorageConversion<KubernetesObject>): Conversion {
  const served = new WeakMap<KubernetesObject, KubernetesObject>();
  return {
    toStored: (object) => conversion.toStorage(object),
    fromStored(stored) {
      let object = served.get(stored);
      if (object === undefined) {
        object = deepFreeze(conversion.fromStorage(stored));
        served.set(stored, object);
      }
      return object;
    },
  };
}
