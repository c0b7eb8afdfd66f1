import { afterEach, expect, it, vi } from 'vitest';
import type { LabSession } from '../../../../src/editor/extension/connection/session.ts';
import { TrialRun } from '../../../../src/editor/extension/project/trial-run.ts';
import { runTrial } from '../../../../src/editor/extension/project/trials.ts';
import type { TrialReport } from '../../../../src/editor/lessons/index.ts';
import { resourceRefs } from '../../../../src/kubernetes/api/index.ts';
import { startNodeLab } from '../../../lab/cluster/node-config/harness.ts';

const namespace = 'default';
const allApps = ['web', 'db', 'api'];
afterEach(() => void vi.restoreAllMocks());

/** Node.js can't run on the simulated clock, so the API's responses are faked. */
async function tryApp(apps: readonly string[], startMs: number, status: number): Promise<TrialReport> {
  const lab = await startNodeLab({ nodes: 1 });
  const { clock } = lab.world;
  for (const app of apps) {
    const pod = {
      metadata: { namespace, name: app, labels: { app } },
      spec: { containers: [{ name: app, image: 'nginx' }] },
    };
    await lab.passUntil(lab.client.resource(resourceRefs.Pod).create(pod));
  }
  const startedAtMs = clock.elapsedMs() + startMs;
  vi.spyOn(TrialRun.prototype, 'exec').mockImplementation(async ({ metadata: { name } }) => {
    const hasStarted = clock.elapsedMs() >= startedAtMs;
    if (name === 'api') return hasStarted ? '0\n' : '1\n';
    return `${JSON.stringify({ pod: 'api', title: 'Hi', author: name })}\n${hasStarted ? status : 503}`;
  });
  const session = { clock, transport: lab.cluster.adminTransport } as unknown as LabSession;
  const options = { session, namespace, signal: new AbortController().signal, onReport: () => undefined };
  return lab.passUntil(runTrial('entry', options)).finally(() => lab.stop());
}

it.each([
  ['passes an app that needs a minute to start', allApps, 60_000, 200, 'passed', 'Pods that answered: {0}.'],
  ['fails an app that has started and gives errors', allApps, 0, 500, 'failed', 'The request for {0} failed ({1}).'],
  ['fails an app that was not applied', [], 0, 200, 'failed', 'No pod has the label app={0}. Apply its Deployment.'],
  [
    'gives no verdict on an app that is still starting',
    allApps,
    Infinity,
    200,
    'stopped',
    'No result after {0} seconds of waiting. If your computer is busy, run the trial again.',
  ],
])('a trial %s', async (_, apps, startMs, status, phase, text) => {
  const report = await tryApp(apps, startMs, status);
  expect([report.phase, report.sentences[0]?.text]).toEqual([phase, text]);
});
