import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import type { Lab } from './lab.ts';

/** Something that the user may do. It resolves with what it did, or with undefined if there was nothing to do it to. */
export type Action = readonly [weight: number, name: string, run: () => Promise<string | undefined>];

export const namespaces = ['default', 'default', 'blue'];
export const cascades = [
  {},
  { propagationPolicy: 'Background' },
  { propagationPolicy: 'Foreground' },
  { propagationPolicy: 'Orphan' },
];

/** Chooses by the seed. */
export function chooser(lab: Lab) {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(lab.random.next() * items.length)] as T;
  return {
    pick,
    async pickExisting<T extends KubernetesObject>(resource: string): Promise<T | undefined> {
      const objects = (await lab.admin.list<T>(resource)).filter(
        ({ metadata }) => metadata.name !== 'kubernetes' && metadata.deletionTimestamp === undefined,
      );
      return objects.length === 0 ? undefined : pick(objects);
    },
  };
}
