import { expect, it } from 'vitest';
import { type Loose, strategic } from '../support/resource.ts';
import { scene, sh, useScenes } from './pod-scene.ts';

useScenes();

/** Millicores and MiB. */
type Size = readonly [cpu: number, memory: number];
interface Sized {
  readonly requests: Size;
  readonly limits?: Size;
}

const amounts = ([cpu, memory]: Size) => ({ cpu: `${cpu}m`, memory: `${memory}Mi` });
const resourcesOf = ({ requests, limits }: Sized) => ({
  requests: amounts(requests),
  ...(limits && { limits: amounts(limits) }),
});
const cgroupOf = ({ limits }: Sized) =>
  limits === undefined ? 'max 100000\nmax\n' : `${limits[0] * 100} 100000\n${limits[1] * 2 ** 20}\n`;
const guaranteed = (...size: Size): Sized => ({ requests: size, limits: size });
const containersOf = (sizes: readonly Sized[]) =>
  sizes.map((size, index) => ({ name: `c${index}`, resources: resourcesOf(size) }));

/** Starts a pod with these containers. `expectSizes` looks at its status and into each container. */
async function startSized(sizes: readonly Sized[], more: object = {}) {
  const { cluster, pods, start, exec } = await scene();
  const idle = { image: 'busybox', command: sh('trap exit TERM; sleep infinity & wait'), ...more };
  await start({}, { containers: containersOf(sizes).map((container) => ({ ...container, ...idle })) });
  return {
    pods,
    resize: (containers: readonly object[]) => pods.sub('resize').patch('test', { spec: { containers } }, strategic),
    async expectSizes(wanted: readonly Sized[], restartCount = 0): Promise<Loose> {
      await cluster.advance(5000);
      const { status, metadata } = await pods.get('test');
      expect(status.observedGeneration).toBe(metadata.generation);
      for (const [index, size] of wanted.entries()) {
        const resources = resourcesOf(size);
        const expected = { resources, allocatedResources: resources.requests, restartCount, ready: true };
        expect(status.containerStatuses[index]).toMatchObject(expected);
        expect(await exec('cd /sys/fs/cgroup; cat cpu.max memory.max', `c${index}`)).toBe(cgroupOf(size));
      }
      return status;
    },
  };
}

async function resizesAndBack(before: readonly Sized[], after: readonly Sized[]): Promise<void> {
  const { pods, resize, expectSizes } = await startSized(before);
  await expectSizes(before);
  await resize(containersOf(after));
  await expectSizes(after);
  if (before.every(({ limits }) => limits !== undefined)) {
    await resize(containersOf(before));
    await expectSizes(before);
  }
  await pods.delete('test');
}

const three = [guaranteed(20, 35), guaranteed(30, 45), guaranteed(40, 55)];

it('[sig-node] Pod InPlace Resize Container guaranteed pods with multiple containers 3 containers - increase cpu & mem on c1, c2, decrease cpu & mem on c3 - net increase [Conformance]', () =>
  resizesAndBack(three, [guaranteed(25, 40), guaranteed(35, 50), guaranteed(35, 50)]));

it('[sig-node] Pod InPlace Resize Container guaranteed pods with multiple containers 3 containers - increase cpu & mem on c1, decrease cpu & mem on c2, c3 - net decrease [Conformance]', () =>
  resizesAndBack(three, [guaranteed(25, 40), guaranteed(25, 40), guaranteed(35, 50)]));

it('[sig-node] Pod InPlace Resize Container guaranteed pods with multiple containers 3 containers - increase: CPU (c1,c3), memory (c2, c3) ; decrease: CPU (c2) [Conformance]', () =>
  resizesAndBack(three, [guaranteed(25, 35), guaranteed(25, 50), guaranteed(45, 60)]));

it('[sig-node] Pod InPlace Resize Container burstable pods - extended 6 containers - various operations performed (including adding limits and requests) [Conformance]', () => {
  const requests: Size = [20, 35];
  const limited: Sized = { requests, limits: [30, 45] };
  return resizesAndBack(
    [{ requests }, { requests }, limited, limited, limited, limited],
    [
      limited,
      { requests: [25, 40] },
      { requests, limits: [35, 50] },
      { requests: [15, 30], limits: [30, 45] },
      { requests: [25, 30], limits: [25, 50] },
      limited,
    ],
  );
});

it('[sig-node] Pod InPlace Resize Container burstable pods - extended resize with equivalents [Conformance]', () =>
  resizesAndBack([{ requests: [2, 35], limits: [10, 45] }], [{ requests: [1, 35], limits: [10, 45] }]));

it('[sig-node] Pod InPlace Resize Container resize pod via the replace endpoint [Conformance]', async () => {
  const { pods, expectSizes } = await startSized([guaranteed(20, 35)]);
  const pod = structuredClone(await pods.get('test'));
  pod.spec.containers[0].resources = resourcesOf(guaranteed(25, 40));
  await pods.sub('resize').update(pod);
  await expectSizes([guaranteed(25, 40)]);
  await pods.delete('test');
});

it('restarts a container only for a resource whose resizePolicy asks for that', async () => {
  const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
  const { pods, resize, expectSizes } = await startSized([guaranteed(20, 35)], { resizePolicy });
  await resize(containersOf([guaranteed(25, 35)]));
  await expectSizes([guaranteed(25, 35)]);
  await resize(containersOf([guaranteed(25, 40)]));
  await expectSizes([guaranteed(25, 40)], 1);
  await pods.delete('test');
});

it('lets a pod wait for room to grow, until a neighbour shrinks', async () => {
  const neighbour = await startSized([guaranteed(2900, 35)]);
  const { resize, expectSizes } = await startSized([guaranteed(500, 35)]);
  const pendingOf = ({ conditions }: Loose) => conditions.find(({ type }: Loose) => type === 'PodResizePending');
  await resize(containersOf([guaranteed(1500, 35)]));
  expect(pendingOf(await expectSizes([guaranteed(500, 35)]))).toMatchObject({
    reason: 'Deferred',
    message: "Node didn't have enough resource: cpu, requested: 1500, used: 2900, capacity: 4000",
  });
  await neighbour.resize(containersOf([guaranteed(100, 35)]));
  expect(pendingOf(await expectSizes([guaranteed(1500, 35)]))).toBeUndefined();
});
