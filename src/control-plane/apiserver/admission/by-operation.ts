import type { ResourceDefinition } from '../../../kubernetes/api/index.ts';
import type { AdmissionCall, AdmissionOperation } from '../call.ts';

/** A kind of request: a combination of resource, operation and subresource. */
export type RequestKind = Pick<AdmissionCall, 'definition' | 'operation' | 'subresource'>;

/** Finds a result only once for each kind of request. */
export class ByOperation<T> {
  private readonly find: (request: RequestKind) => T;
  /** By resource, subresource and operation. */
  private known = new WeakMap<ResourceDefinition, Map<string, Partial<Record<AdmissionOperation, T>>>>();

  constructor(find: (request: RequestKind) => T) {
    this.find = find;
  }

  get(request: RequestKind): T {
    const { definition, operation, subresource = '' } = request;
    let ofResource = this.known.get(definition);
    if (ofResource === undefined) this.known.set(definition, (ofResource = new Map()));
    let found = ofResource.get(subresource);
    if (found === undefined) ofResource.set(subresource, (found = {}));
    return (found[operation] ??= this.find(request));
  }

  forget(): void {
    this.known = new WeakMap();
  }
}
