import type { KubernetesObject, ResourceRef } from '../../src/kubernetes/api/index.ts';
import type { InformerFactory } from '../../src/kubernetes/client/index.ts';

/** Resolves when this many objects meet the condition. An informer counts them. */
export function count<T extends KubernetesObject>(
  informers: InformerFactory,
  ref: ResourceRef<T>,
  wanted: number,
  holds: (object: T) => boolean,
): Promise<void> {
  return new Promise((resolve) => {
    const names = new Set<string>();
    const look = (object: T) => {
      if (holds(object)) names.add(object.metadata.name);
      if (names.size === wanted) resolve();
    };
    informers.informer(ref).addEventHandler({ onAdd: look, onUpdate: (_, object) => look(object) });
    informers.start();
  });
}
