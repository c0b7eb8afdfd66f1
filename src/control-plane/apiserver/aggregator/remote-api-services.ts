import { Emitter } from '../../../base/index.ts';
import type { APIResource, APIService } from '../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../watchcache/index.ts';

/** What an aggregated server tells about itself. */
export interface RemoteDiscovery {
  readonly resources: readonly APIResource[];
  /** The hash of its OpenAPI v3 document, as in its index. Undefined if it has no such document. */
  readonly openApiV3Hash: string | undefined;
}

/** A group version that another server serves. */
export interface RemoteGroupVersion {
  readonly group: string;
  readonly version: string;
  readonly apiService: APIService;
  readonly isAvailable: boolean;
  readonly discovery: RemoteDiscovery | undefined;
}

/** No other server can take these over, because they are needed to open the lab and to undo such a change. */
const alwaysLocal: ReadonlySet<string> = new Set([
  'v1.',
  'v1.apiregistration.k8s.io',
  'v1.admissionregistration.k8s.io',
  'v1alpha1.lab.drydock.dev',
]);

/** The APIServices of other servers, with the last discovery answer of each. */
export class RemoteApiServices {
  private readonly known = new Map<string, RemoteGroupVersion>();
  private readonly changes = new Emitter<void>();
  readonly onChange = this.changes.event;

  constructor(apiServices: ResourceCache) {
    apiServices.onChange((object, previous) =>
      this.take(object as APIService | undefined, previous as APIService | undefined),
    );
  }

  /** False if no other server serves anything. */
  get isUsed(): boolean {
    return this.known.size > 0;
  }

  find(group: string, version: string): RemoteGroupVersion | undefined {
    return this.known.get(`${version}.${group}`);
  }

  all(): readonly RemoteGroupVersion[] {
    return [...this.known.values()];
  }

  /** Stores a server's discovery answer. It stays valid while the server can't be reached. */
  setDiscovery(name: string, discovery: RemoteDiscovery): void {
    const entry = this.known.get(name);
    if (entry === undefined) return;
    this.known.set(name, { ...entry, discovery });
    this.changes.fire();
  }

  private take(apiService: APIService | undefined, previous: APIService | undefined): void {
    const name = (apiService ?? previous)?.metadata.name ?? '';
    const before = this.known.get(name);
    if (apiService?.spec.service === undefined || alwaysLocal.has(name)) {
      if (before === undefined) return;
      this.known.delete(name);
    } else {
      const { group = '', version = '' } = apiService.spec;
      const isAvailable =
        apiService.status?.conditions?.some(({ type, status }) => type === 'Available' && status === 'True') === true;
      this.known.set(name, { group, version, apiService, isAvailable, discovery: before?.discovery });
    }
    this.changes.fire();
  }
}
