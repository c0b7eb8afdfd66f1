// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { Emitter, toDisposable } from '../../../../../src/base/index.ts';
import type { ClusterChange } from '../../../../../src/editor/extension/cluster/lab/cluster-lifecycle.ts';
import { createChosenCluster } from '../../../../../src/editor/extension/cluster/other-cluster/chosen-cluster.ts';
import { tellOfOtherCluster } from '../../../../../src/editor/extension/views/status-bar/cluster-notices.ts';
import { explainRestarts } from '../../../../../src/editor/extension/views/status-bar/restart-notice.ts';
import { createStatusBar } from '../../../../../src/editor/extension/views/status-bar/status-bar.ts';

const statusBar = vi.hoisted(() => new Set<string>());
vi.mock('vscode', () => ({
  CancellationError: class extends Error {},
  Disposable: { from: () => undefined },
  ProgressLocation: {},
  commands: { executeCommand: async () => undefined },
  l10n: { t: (text: string, value: string) => text.replace('{0}', value) },
  window: {
    setStatusBarMessage: (text: string) => statusBar.add(text) && toDisposable(() => statusBar.delete(text)),
    withProgress: ({ title }: { title: string }, run: () => Promise<unknown>) =>
      statusBar.add(title) && run().finally(() => statusBar.delete(title)),
  },
  workspace: { getConfiguration: () => new Map(), onDidChangeConfiguration: () => undefined },
}));
vi.mock('../../../../../src/editor/extension/cluster/other-cluster/other-session.ts', () => ({
  connectOther: () => new Promise(() => undefined),
}));

it('no longer says that another cluster is lost when the user is back in the lab', () => {
  const changes = new Emitter<ClusterChange>();
  const chosen = { other: {} as object | undefined, onDidChange: changes.event };
  tellOfOtherCluster(chosen as never);
  changes.fire({ state: 'lost', message: 'prod does not answer.' });
  expect([...statusBar]).toEqual(['prod does not answer.']);
  chosen.other = undefined;
  changes.fire({ state: 'running' });
  expect([...statusBar]).toEqual([]);
});

it('no longer says that it connects to a silent cluster when the user is back in the lab', async () => {
  statusBar.clear();
  const chosen = createChosenCluster({ onDidChange: new Emitter().event } as never, {} as never);
  const choosing = chosen.choose({ context: 'prod' }).catch(() => undefined);
  expect([...statusBar]).toEqual(['Connecting to prod']);
  chosen.chooseLab();
  await Promise.race([choosing, new Promise((resolve) => setImmediate(resolve))]);
  expect([...statusBar]).toEqual([]);
});

it.each([
  ['Unknown', '2026-01-01T10:00:00Z', 1],
  ['Unknown', '2026-01-01T09:00:00Z', 0],
  ['Error', '2026-01-01T10:00:00Z', 0],
])('explains only the restarts that this start of the lab has caused: %s at %s', (reason, finishedAt, count) => {
  statusBar.clear();
  const changes = new Emitter<void>();
  const pod = {
    metadata: { namespace: 'default' },
    status: { containerStatuses: [{ lastState: { terminated: { reason, finishedAt } } }] },
  };
  const session = {
    transport: { nowMs: () => Date.parse('2026-01-01T10:00:01Z') },
    objects: {
      informer: () => ({
        addEventHandler: ({ onUpdate }: { onUpdate(old: object, pod: object): void }) =>
          changes.event(() => onUpdate({}, pod)),
      }),
    },
  };
  const labChanges = new Emitter<void>();
  const lab = { session: session as object | undefined, onDidChange: labChanges.event };
  explainRestarts(lab as never, { get: () => true } as never);
  changes.fire();
  expect(statusBar.size).toBe(count);
  lab.session = undefined;
  labChanges.fire();
  expect(statusBar.size).toBe(0);
});

it('shows the speed of the clock while it is not normal', () => {
  const changes = new Emitter<string>();
  const spec = { speed: 5 };
  const objects = {
    informer: ({ kind }: { kind: string }) => ({
      lister: { size: 1, list: () => (kind === 'Clock' ? [{ spec }] : []) },
    }),
    onDidChangeOf: (resources: { kind: string }[], listener: () => void) =>
      changes.event((changed) => resources.some(({ kind }) => kind === changed) && listener()),
  };
  const onDidChange = new Emitter().event;
  const item = { text: '' };
  createStatusBar(
    { session: { objects, credentials: {} }, onDidChange } as never,
    { problems: [], onDidChange } as never,
    item as never,
  );
  expect(item.text).toBe('$(server) My lab · 1 node · 0 pods · time ×5');
  spec.speed = 1;
  changes.fire('Clock');
  expect(item.text).toBe('$(server) My lab · 1 node · 0 pods');
});
