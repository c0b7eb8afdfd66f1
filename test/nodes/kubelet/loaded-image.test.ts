import { expect, it } from 'vitest';
import { ImageError } from '../../../src/formats/index.ts';
import type { Pod } from '../../../src/kubernetes/api/index.ts';
import type { ImageService } from '../../../src/nodes/containers/index.ts';
import { createImageManager } from '../../../src/nodes/kubelet/image-manager.ts';
import type { Clock } from '../../../src/platform/index.ts';
import { Harness } from './harness.ts';

it('looks for an image that is only in Docker every 10 s, while its pulls back off', async () => {
  let nowMs = 0;
  const pullSeconds: number[] = [];
  const images = {
    imageStatus: () => undefined,
    async pullImage() {
      pullSeconds.push(nowMs / 1000);
      throw new ImageError('NotFound', 'not found; your image shop:1 is only in Docker');
    },
  } as unknown as ImageService;
  const ignore = (): void => undefined;
  const manager = createImageManager(images, { nowMs: () => nowMs } as Clock, ignore, ignore);
  while (nowMs < 200_000) {
    const outcome = await manager.ensure({ metadata: { uid: 'a' } } as Pod, { name: 'main', image: 'shop:1' }, ignore);
    const nextMs = outcome.type === 'failed' ? outcome.retryAtMs : Number.NaN;
    expect(nextMs - nowMs).toBeLessThanOrEqual(10_000);
    nowMs = nextMs;
  }
  expect(pullSeconds).toEqual([0, 10, 30, 70, 150]);
});

it('starts a container at once if its image is loaded during a long back-off', async () => {
  const lab = await new Harness().start();
  await lab.bind('shop', { containers: [{ name: 'c', image: 'shop:1', imagePullPolicy: 'IfNotPresent' }] });
  await lab.advance(80_000);
  expect(lab.states('shop')['c']).toMatch('waiting ImagePullBackOff');

  lab.runtime.registry.add('shop:1');
  await lab.runtime.pullImage('shop:1');
  lab.kubelet.retryImages();
  await lab.advance(1000);
  expect(lab.states('shop')).toEqual({ c: 'running' });
  lab.kubelet.dispose();
});
