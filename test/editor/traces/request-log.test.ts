import { expect, it } from 'vitest';
import { RequestLog } from '../../../src/editor/traces/request-log.ts';
import type { RequestTrace } from '../../../src/kubernetes/api/index.ts';

const apply = 'kubectl apply -f hello-app.yaml';
const write = (resource: string, command: string, atMs: number) =>
  ({
    spec: { user: 'admin', verb: 'create', resource, name: 'hello', command },
    status: { code: 201, revision: '7', startTime: new Date(atMs).toISOString() },
  }) as RequestTrace;

it.each([
  ['the next object of a slow command joins its burst', write('services', apply, 2500), 2],
  ['a command that is run again starts a new burst', write('deployments', apply, 2500), 1],
  ['another command starts a new burst', write('services', 'kubectl expose', 2500), 1],
  ['the same command starts a new burst after a long pause', write('services', apply, 9000), 1],
])('%s', (_, next, length) => {
  const log = new RequestLog(() => false);
  for (const trace of [write('deployments', apply, 0), next]) log.add(trace);
  expect(log.burstAt(undefined)).toHaveLength(length);
});
