import { expect, it } from 'vitest';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine } from '../fake-machine.ts';

it('kubectl set env reads variables whose lines end as on Windows', async () => {
  const machine = createFakeMachine({
    files: { 'pod.yaml': 'kind: Pod\r\napiVersion: v1\r\nspec:\r\n  containers:\r\n  - name: c\r\n' },
    input: 'A=b\r\nC=d # why\r\n',
  });
  const columns = 'jsonpath={range .spec.containers[0].env[*]}{.name}={.value};{end}';
  expect(await runKubectl(machine, ['set', 'env', '--local', '-f', 'pod.yaml', '-', '-o', columns])).toBe(0);
  expect(machine.printed).toEqual({ output: 'A=b;C=d ;', errors: '' });
});
