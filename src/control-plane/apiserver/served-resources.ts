import type { Disposable } from '../../base/index.ts';
import type { ResourceDefinition } from '../../kubernetes/api/index.ts';
import type { Endpoint } from './registry/endpoint.ts';

/** The resources that are served. */
export interface ResourceTable {
  get(group: string, version: string, resource: string): ResourceDefinition | undefined;
  /** The same with its storage, for the record of a request. */
  find(group: string, version: string, resource: string): Endpoint | undefined;
  all(): readonly ResourceDefinition[];
  /** Calls listener when resources are added or removed. */
  onChange(listener: () => void): Disposable;
}
