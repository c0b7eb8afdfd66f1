import type { Disposable } from '../base/index.ts';
import type { ResourceDefinition } from '../api/index.ts';

/** The resources that are served. */
export interface ResourceTable {
  get(group: string, version: string, resource: string): ResourceDefinition | undefined;
  all(): readonly ResourceDefinition[];
  /** Calls listener when resources are added or removed. */
  onChange(listener: () => void): Disposable;
}
