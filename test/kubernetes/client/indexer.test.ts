import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { Indexer, objectKey } from '../../../src/kubernetes/client/index.ts';

const step = fc.record({
  namespace: fc.constantFrom(undefined, 'a', 'b'),
  name: fc.constantFrom('x', 'y', 'z'),
  /** null deletes the object. */
  finalizers: fc.option(fc.subarray(['1', '2'])),
});
const keyOf = ({ metadata: { namespace, name } }: KubernetesObject) => (namespace ? `${namespace}/${name}` : name);

it('an indexer answers like a plain map of its objects, after any changes', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
      const indexer = new Indexer<KubernetesObject>();
      indexer.addIndex('all', ({ metadata }) => metadata.finalizers);
      indexer.addIndex('first', ({ metadata }) => metadata.finalizers?.[0]);
      const model = new Map<string, KubernetesObject>();
      for (const [uid, metadata] of steps.entries()) {
        const object = { metadata: { ...metadata, uid: String(uid) } } as unknown as KubernetesObject;
        const key = keyOf(object);
        expect(metadata.finalizers ? indexer.set(object) : indexer.delete(key)).toBe(model.get(key));
        if (metadata.finalizers) model.set(key, object);
        else model.delete(key);
        expect([objectKey(object), indexer.get(metadata.namespace, metadata.name)]).toEqual([key, model.get(key)]);
      }
      const all = [...model.values()];
      const withOne = all.filter(({ metadata }) => metadata.finalizers?.[0] === '1');
      expect(indexer.list()).toEqual(all);
      expect(indexer.listNamespace('a')).toEqual(all.filter(({ metadata }) => metadata.namespace === 'a'));
      expect(new Set(indexer.byIndex('first', '1'))).toEqual(new Set(withOne));
      expect(indexer.firstByIndex('first', '1')).toBe(indexer.byIndex('first', '1')[0]);
      expect(indexer.countByIndex('all', '2')).toBe(
        all.filter(({ metadata }) => metadata.finalizers?.includes('2')).length,
      );
    }),
    { seed: 1 },
  );
});
