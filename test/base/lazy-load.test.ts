import { expect, it, vi } from 'vitest';
import { lazyLoad } from '../../src/base/index.ts';

it('shares one load, and loads again only after a failure', async () => {
  const load = vi.fn().mockRejectedValueOnce('busy').mockResolvedValue('loaded');
  const get = lazyLoad(load);
  expect(await Promise.all([get().catch(String), get().catch(String)])).toEqual(['busy', 'busy']);
  expect([await get(), await get(), load.mock.calls.length]).toEqual(['loaded', 'loaded', 2]);
});
