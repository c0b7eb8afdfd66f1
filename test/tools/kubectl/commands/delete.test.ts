import { describe, expect, it } from 'vitest';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine, type FakeMachineOptions } from '../fake-machine.ts';

const pod = { kind: 'Pod', apiVersion: 'v1', metadata: { name: 'web', namespace: 'default', uid: 'u1' } };
const pods = '/api/v1/namespaces/default/pods';
const answers = {
  [`GET ${pods}`]: { kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion: '7' }, items: [pod] },
  [`DELETE ${pods}/web`]: { ...pod, metadata: { ...pod.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } },
};

async function kubectl(args: readonly string[], options: FakeMachineOptions = {}) {
  const machine = createFakeMachine({ answers, ...options });
  const exitCode = await runKubectl(machine, args);
  const requests = machine.requests.map(({ method, path }) => `${method} ${path}`);
  return { exitCode, ...machine.printed, requests };
}

describe('kubectl delete', () => {
  it('deletes an object without reading it first, and looks whether it is gone', async () => {
    expect(await kubectl(['delete', 'pod', 'web'])).toEqual({
      exitCode: 0,
      output: 'pod "web" deleted from default namespace\n',
      errors: '',
      requests: [`DELETE ${pods}/web`, `GET ${pods}/web`],
    });
  });

  it('never deletes all objects of a kind because a file names none', async () => {
    const files = { '/work/pod.yaml': 'apiVersion: v1\nkind: Pod\n' };
    expect(await kubectl(['delete', '-f', '/work/pod.yaml'], { files })).toEqual({
      exitCode: 1,
      output: '',
      errors: 'error: error when deleting "/work/pod.yaml": resource name may not be empty\n',
      requests: [],
    });
  });

  it('deletes nothing where the answer to its question is no', async () => {
    const asked = 'You are about to delete the following 1 resource(s):\npod/web\nDo you want to continue? (y/N): ';
    const list = `GET ${pods}?limit=500`;
    expect(await kubectl(['delete', 'pods', '--all', '-i'], { input: 'n\n' })).toEqual({
      exitCode: 0,
      output: `${asked}deletion is cancelled\n`,
      errors: '',
      requests: [list],
    });
    expect((await kubectl(['delete', 'pods', '--all', '-i'], { input: 'y\n' })).requests).toEqual([
      list,
      list,
      `DELETE ${pods}/web`,
      `GET ${pods}/web`,
    ]);
  });
});
