// @module-tag mocks-vscode
import { CancellationError, type ExtensionContext, type LogOutputChannel } from 'vscode';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createDeferred } from '../../../../../src/base/index.ts';
import { createCluster } from '../../../../../src/editor/extension/cluster/lab/cluster-lifecycle.ts';
import { type OpenLab, openLab } from '../../../../../src/editor/extension/cluster/lab/open-lab.ts';
import { findPlaces } from '../../../../../src/editor/extension/cluster/lab/window-lab.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => ({
  CancellationError: class extends Error {},
  commands: { executeCommand: async () => undefined },
  l10n: { t: (text: string) => text },
  workspace: { getConfiguration: () => new Map() },
}));
vi.mock('../../../../../src/editor/extension/cluster/lab/open-lab.ts', () => ({ openLab: vi.fn(), joinLab: vi.fn() }));

let folder: string;
beforeEach(async () => {
  folder = temporaryFolder();
  vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval', 'clearTimeout', 'clearInterval'] });
});
afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.mocked(openLab).mockReset();
});

const log = { info: () => undefined, error: () => undefined, debug: () => undefined } as unknown as LogOutputChannel;
const create = () =>
  createCluster(
    () => findPlaces({ globalStorageUri: { fsPath: folder }, extensionPath: folder } as ExtensionContext, log),
    log,
  );
/** The lab of another window, whose process has this id. */
const joinedLab = (pid: number): OpenLab => ({
  session: { kubeconfigPath: '/kubeconfig', credentials: { server: '' }, dispose: vi.fn() } as never,
  pid,
  owned: undefined,
});

it('forgets the cluster of another window if the user stops it while this window joins', async () => {
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true); // the process id now belongs to another program
  const joining = createDeferred<OpenLab>();
  vi.mocked(openLab).mockReturnValueOnce(joining.promise).mockRejectedValue(new Error('the second start'));
  const cluster = create();
  const started = cluster.start();
  started.catch(() => undefined);
  await vi.waitFor(() => expect(openLab).toHaveBeenCalled());
  await cluster.stop();
  const timers = vi.getTimerCount();
  const lab = joinedLab(4242);
  joining.resolve(lab);
  await expect(started).rejects.toBeInstanceOf(CancellationError);
  expect(lab.session.dispose).toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(timers);

  let told: unknown;
  cluster.restart().catch((error: unknown) => (told = error));
  await vi.waitFor(() => expect(told).toEqual(new Error('the second start')), { timeout: 20_000, interval: 60 });
  expect(kill.mock.calls.filter(([, signal]) => signal !== 0)).toEqual([]);
});

it('ends a cluster host that starts only after the user has stopped the cluster', async () => {
  const opening = createDeferred<OpenLab>();
  vi.mocked(openLab).mockReturnValueOnce(opening.promise);
  const cluster = create();
  const started = cluster.start();
  started.catch(() => undefined);
  await vi.waitFor(() => expect(openLab).toHaveBeenCalled());
  await cluster.stop();
  const late = { stop: vi.fn(async () => opening.reject(new Error('it has ended'))) };
  vi.mocked(openLab).mock.lastCall?.[1](late as never);
  await expect(started).rejects.toBeInstanceOf(CancellationError);
  expect(late.stop).toHaveBeenCalled();
  expect(cluster.state).toBe('stopped');
});

it('opens the lab again when the window that ran the cluster is closed', async () => {
  const get = vi.fn().mockRejectedValue(new Error('the cluster closed the connection'));
  const lab = joinedLab(4242);
  Object.assign(lab.session, { transport: { get } });
  vi.mocked(openLab).mockResolvedValueOnce(lab).mockResolvedValueOnce(joinedLab(4243));
  const isThere = vi.spyOn(process, 'kill').mockReturnValue(true);
  const cluster = create();
  expect(await cluster.start()).toBe(lab.session);
  await vi.advanceTimersByTimeAsync(2000);
  expect([cluster.state, cluster.pid, get.mock.calls]).toEqual(['running', 4242, []]);
  isThere.mockImplementationOnce(() => {
    throw new Error('kill ESRCH');
  });
  await vi.waitFor(() => expect(cluster.pid).toBe(4243), 10_000);
  expect(lab.session.dispose).toHaveBeenCalled();
  await cluster.shutDown();
  expect(vi.getTimerCount()).toBe(0);
});
