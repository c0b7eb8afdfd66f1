import { expect, it } from 'vitest';
import { formatTime } from '../../../../src/kubernetes/api/index.ts';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine } from '../fake-machine.ts';

const path = '/apis/apps/v1/namespaces/default/deployments/web';
const version = { groupVersion: 'apps/v1', version: 'v1' };

async function restartAfter(agoMs: number) {
  const annotations = { 'kubectl.kubernetes.io/restartedAt': formatTime(createFakeMachine().clock.nowMs() - agoMs) };
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'default' },
    spec: { template: { metadata: { annotations } } },
  };
  const machine = createFakeMachine({
    answers: {
      'GET /api': { versions: [] },
      'GET /apis': { groups: [{ name: 'apps', versions: [version], preferredVersion: version }] },
      'GET /apis/apps/v1': {
        ...version,
        resources: [
          { name: 'deployments', singularName: 'deployment', kind: 'Deployment', namespaced: true, verbs: [] },
        ],
      },
      [`GET ${path}`]: deployment,
      [`PATCH ${path}`]: deployment,
    },
  });
  const exitCode = await runKubectl(machine, ['rollout', 'restart', 'deployment/web']);
  return { exitCode, ...machine.printed, patches: machine.requests.filter(({ method }) => method === 'PATCH').length };
}

it('refuses a second restart in the same second, which would replace no pod', async () => {
  expect(await restartAfter(0)).toEqual({
    exitCode: 1,
    output: '',
    errors:
      'error: failed to create patch for web: if restart has already been triggered within the past second, please wait before attempting to trigger another\n',
    patches: 0,
  });
});

it('restarts again a second later', async () => {
  expect(await restartAfter(1000)).toEqual({
    exitCode: 0,
    output: 'deployment.apps/web restarted\n',
    errors: '',
    patches: 1,
  });
});
