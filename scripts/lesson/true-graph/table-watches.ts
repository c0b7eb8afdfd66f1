import type { Disposable } from '../../../src/base/index.ts';
import type { HttpsTransport } from '../../../src/editor/extension/cluster/connection/https-transport.ts';
import { createObjectStore, type ObjectStore } from '../../../src/editor/extension/cluster/connection/object-store.ts';
import { withPatientWatches } from '../../../src/editor/extension/cluster/connection/patient-watches.ts';
import type { LabSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { isApiDown } from '../../../src/editor/lessons/index.ts';
import type { KubernetesObject, ResourceRef } from '../../../src/kubernetes/api/index.ts';
import {
  type ApiRequest,
  createClient,
  type Transport,
  type WatchEvent,
} from '../../../src/kubernetes/client/index.ts';
import { acceptTable } from '../../../src/tools/kubectl/index.ts';

/** An object with its row of `kubectl get -o wide`, by the names of the columns. */
export type Printed<T extends KubernetesObject> = T & { readonly cells: Readonly<Record<string, string>> };

const probePeriodMs = 1000;

interface Table {
  readonly metadata: KubernetesObject['metadata'];
  readonly columnDefinitions?: readonly { readonly name: string }[] | null;
  readonly rows?: readonly { readonly cells: readonly unknown[]; readonly object: KubernetesObject }[] | null;
}

/**
 * Follows the server's tables as `kubectl get --watch` does, on watches that it shares with nobody. Reading them sends
 * no request, so it ticks no check of a lesson and leaves no request trace.
 */
export class TableWatches implements Disposable {
  /** Resolves when the first resources have been listed. */
  readonly listed: Promise<void>;
  private readonly store: ObjectStore;
  private phase: 'waiting' | 'watching' | 'disposed' = 'waiting';

  constructor(session: LabSession, resources: readonly ResourceRef<KubernetesObject>[]) {
    const { transport, clock } = session;
    const client = createClient(withPatientWatches(readingTables(transport), clock));
    // A table has no place for the bookmark that ends a watch's initial events.
    this.store = createObjectStore(client, clock, () => undefined, { watchList: false });
    this.listed = this.start(session, resources);
  }

  /** The watch of a further resource starts at the first call. */
  list<T extends KubernetesObject>(resource: ResourceRef<T>): readonly Printed<T>[] {
    return this.phase === 'watching'
      ? (this.store.informer(resource).lister.list() as readonly T[] as readonly Printed<T>[])
      : [];
  }

  dispose(): void {
    this.phase = 'disposed';
    this.store.dispose();
  }

  /** Waits for an API server first, because a list that has failed is tried again up to 30 s later. */
  private async start(
    { client, clock }: LabSession,
    resources: readonly ResourceRef<KubernetesObject>[],
  ): Promise<void> {
    while (this.phase === 'waiting' && (await isApiDown(client))) await clock.sleep(probePeriodMs);
    if (this.phase === 'disposed') return;
    this.phase = 'watching';
    await Promise.all(resources.map((resource) => this.store.informer(resource).waitForSync()));
  }
}

/** Asks for tables in place of lists and events, and answers with their objects. */
function readingTables(transport: HttpsTransport): Transport {
  // Only a list and the first event of a watch name the columns.
  const columns = new Map<string, readonly string[]>();
  const objectsIn = (resource: string, { columnDefinitions, rows }: Table): readonly KubernetesObject[] => {
    if (columnDefinitions?.length)
      columns.set(
        resource,
        columnDefinitions.map(({ name }) => name),
      );
    const names = columns.get(resource) ?? [];
    return (rows ?? []).map(({ cells, object }) => ({
      ...object,
      cells: Object.fromEntries(names.map((name, index) => [name, String(cells[index])])),
    }));
  };
  const withObjects = <Request extends Pick<ApiRequest, 'query'>>(request: Request): Request => ({
    ...request,
    query: { ...request.query, includeObject: 'Object' },
  });

  return {
    async request(request) {
      if (request.verb !== 'list') return transport.request(request);
      const table = (await transport.request(withObjects(request), acceptTable)) as Table;
      return { metadata: table.metadata, items: objectsIn(request.resource, table) };
    },
    watch(request, sink) {
      const unpack = (event: WatchEvent): readonly WatchEvent[] =>
        event.type === 'BOOKMARK'
          ? [event]
          : objectsIn(request.resource, event.object).map((object) => ({ ...event, object }));
      return transport.watch(
        withObjects(request),
        { onEvents: (events) => sink.onEvents(events.flatMap(unpack)), onClose: (error) => sink.onClose(error) },
        acceptTable,
      );
    },
  };
}
