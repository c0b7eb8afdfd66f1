import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { RunThreadListener, Variables } from '../../../../../src/editor/extension/runtime/run-thread.ts';
import { serveRuns } from '../../../../../src/editor/extension/views/run/serve-runs.ts';
import { type RunJob, WarmRunner } from '../../../../../src/editor/extension/views/run/warm-runner.ts';
import { realClock } from '../../../../../src/platform/real/index.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';

const { home, host } = await startLabServer();

it('cancels a run at its open question, and the same thread then asks once and remembers', async () => {
  const root = path.join(home.folder, 'app');
  const [manifest, kubeconfig] = [path.join(root, 'settings.yaml'), path.join(home.folder, 'lab-kubeconfig')];
  mkdirSync(root);
  writeFileSync(manifest, 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n');
  writeFileSync(path.join(root, 'kustomization.yaml'), 'resources: [settings.yaml]\n');
  writeFileSync(kubeconfig, host.kubeconfig);
  let threadCount = 0;
  const start = (variables: Variables, { onMessage, onCrash }: RunThreadListener) => {
    threadCount++;
    return serveRuns({ onMessage: (message) => onMessage(structuredClone(message)), onCrash }, variables);
  };
  const runner = new WarmRunner(start, realClock);
  onTestFinished(() => runner.dispose());
  const never = new AbortController().signal;
  const variables = { DRYDOCK_LAB: home.folder, DRYDOCK_KUBECONFIG: kubeconfig };
  const run = async (ask: RunJob['ask'], signal = never) =>
    runner.run({ request: { root }, session: host, variables, signal, outdated: never, onEvent: () => undefined, ask });

  const stopping = new AbortController();
  const cancelled = await run(() => new Promise(() => stopping.abort()), stopping.signal);
  const first = await run(async (question) => (question.type === 'sources' ? question.found : undefined));
  const second = await run(async () => undefined);

  expect([cancelled, first, second].map(({ outcome }) => outcome)).toEqual([
    { type: 'cancelled' },
    { type: 'applied', hasChanged: true, addresses: [], warnings: [expect.anything()] },
    { type: 'applied', hasChanged: false, addresses: [], warnings: [expect.anything()] },
  ]);
  expect(threadCount).toBe(1);
});
