import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { ComputedResource } from '../../control-plane/apiserver/index.ts';
import { deepFreeze, Emitter } from '../../base/index.ts';
import type { WatchEvent } from '../../kubernetes/client/index.ts';

/** An object, and how to delete the thing that it stands for. */
export interface Shown {
  readonly object: KubernetesObject;
  remove?(): Promise<unknown>;
}

/** A short list of things, shown as objects of the API. */
export class ShownObjects implements ComputedResource {
  revision = 1;
  private byName = new Map<string, Shown & { readonly text: string }>();
  private readonly changed = new Emitter<readonly WatchEvent[]>();
  readonly watch = this.changed.event;

  get(name: string): KubernetesObject | undefined {
    return this.byName.get(name)?.object;
  }

  list(): readonly KubernetesObject[] {
    return Array.from(this.byName.values(), ({ object }) => object);
  }

  async delete(name: string): Promise<void> {
    await this.byName.get(name)?.remove?.();
  }

  /** Replaces the list, and tells watchers what has changed. */
  set(list: readonly Shown[]): void {
    const events: WatchEvent[] = [];
    const tell = (type: 'ADDED' | 'MODIFIED' | 'DELETED', from: KubernetesObject) => {
      const object = deepFreeze({ ...from, metadata: { ...from.metadata, resourceVersion: String(++this.revision) } });
      events.push({ type, object });
      return object;
    };
    const uids = new Map(list.map(({ object: { metadata } }) => [metadata.name, metadata.uid]));
    for (const [name, { object }] of this.byName)
      if (uids.get(name) !== object.metadata.uid && this.byName.delete(name)) tell('DELETED', object);
    for (const shown of list) {
      const { name } = shown.object.metadata;
      const [old, text] = [this.byName.get(name), JSON.stringify(shown.object)];
      if (old?.text !== text)
        this.byName.set(name, { ...shown, text, object: tell(old ? 'MODIFIED' : 'ADDED', shown.object) });
    }
    if (events.length > 0) this.changed.fire(events);
  }
}

/** An empty list for each resource that shows a part of Docker. */
export const createDockerLists = (dockeroverviews: ComputedResource = new ShownObjects()) => ({
  dockerengines: new ShownObjects(),
  dockercontainers: new ShownObjects(),
  dockerimages: new ShownObjects(),
  dockernetworks: new ShownObjects(),
  dockeroverviews,
  dockervolumes: new ShownObjects(),
});
export type DockerLists = ReturnType<typeof createDockerLists>;
