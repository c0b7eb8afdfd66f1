// @module-tag cpu-bound
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import type { Loose } from '../../support/resource.ts';

const shape = fc.record({
  size: fc.integer({ min: 1, max: 4 }),
  modes: fc.subarray(['ReadWriteOnce', 'ReadWriteMany'], { minLength: 1 }),
  className: fc.constantFrom('a', 'b'),
});
const step = fc.record({
  what: fc.constantFrom('volume', 'volume', 'claim', 'claim', 'delete', 'pause', 'restart'),
  shape,
  which: fc.nat(),
});

const fits = ({ spec: has }: Loose, { spec: wants }: Loose) =>
  has.storageClassName === wants.storageClassName &&
  Number.parseInt(has.capacity.storage, 10) >= Number.parseInt(wants.resources.requests.storage, 10) &&
  wants.accessModes.every((mode: string) => has.accessModes.includes(mode));

it('binds one claim to one fitting volume, never again to another, and leaves no pair that fits', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 10, maxLength: 40 }), async (steps) => {
      const cluster = await startSimulatedLab({ nodes: 1 });
      const [volumes, claims] = [
        cluster.resource('v1', 'persistentvolumes'),
        cluster.resource('v1', 'persistentvolumeclaims', 'default'),
      ];
      const faults = cluster.resource('lab.drydock.dev/v1alpha1', 'faults');
      const history = claims.watch();
      const names: string[] = [];
      for (const [
        index,
        {
          what,
          shape: { size, modes, className },
          which,
        },
      ] of steps.entries()) {
        const [name, storage] = [`x${index}`, `${size}Gi`];
        const spec = { accessModes: modes, storageClassName: className };
        if (what === 'volume')
          await volumes.create({
            metadata: { name },
            spec: { ...spec, capacity: { storage }, hostPath: { path: '/mnt' } },
          });
        else if (what === 'claim')
          names.push(
            (await claims.create({ metadata: { name }, spec: { ...spec, resources: { requests: { storage } } } }))
              .metadata.name,
          );
        else if (what === 'delete') for (const gone of names.splice(which % names.length, 1)) await claims.delete(gone);
        else if (what === 'pause') await cluster.advance(which % 300);
        else {
          await faults.create({
            metadata: { name },
            spec: { type: 'ComponentStopped', component: 'kube-controller-manager' },
          });
          await cluster.advance(1);
          await faults.delete(name);
        }
      }
      await cluster.advance(2_000);
      const [{ items: allVolumes }, { items: allClaims }] = [await volumes.list(), await claims.list()];
      await cluster.stop();

      const pairs = new Set(
        history.events.flatMap(({ object: { spec, metadata } }) =>
          spec.volumeName ? [`${spec.volumeName} ${metadata.name}`] : [],
        ),
      );
      expect(new Set([...pairs].map((pair) => pair.split(' ')[0])).size).toBe(pairs.size);
      for (const claim of allClaims) {
        const own = allVolumes.filter(({ spec }) => spec.claimRef?.uid === claim.metadata.uid);
        const free = allVolumes.filter((volume) => volume['spec'].claimRef === undefined && fits(volume, claim));
        if (claim['status'].phase === 'Pending') expect([...own, ...free]).toEqual([]);
        else
          expect(own.map((volume) => [volume.metadata.name, volume['status'].phase, fits(volume, claim)])).toEqual([
            [claim['spec'].volumeName, 'Bound', true],
          ]);
      }
      for (const { spec, status } of allVolumes)
        expect(status.phase).toBe(
          spec.claimRef === undefined ? 'Available' : names.includes(spec.claimRef.name) ? 'Bound' : 'Released',
        );
    }),
    { numRuns: Number(process.env['RUNS'] ?? 15) },
  );
});
