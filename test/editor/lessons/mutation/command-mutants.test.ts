import { expect, it } from 'vitest';
import { mutateCommand } from './command-mutants.ts';

it('drops each flag, changes each value, and skips the command', () => {
  expect(mutateCommand('kubectl scale rs/{{name}} --replicas=3 -n shop')).toEqual([
    'kubectl scale rs/{{name}} -n shop',
    'kubectl scale rs/{{name}} --replicas=4 -n shop',
    'kubectl scale rs/{{name}} --replicas=3',
    'kubectl scale rs/{{name}} --replicas=3 -n shopx',
    '',
  ]);
});

it.each([
  'curl -X DELETE localhost:8001/api',
  'kubeadm join 172.18.0.2:6443 --token a',
  'kubectl exec {{pod}} -- wget -q http://shop',
  'docker run redis redis-cli -h store ping',
])('never changes the host in %s', (line) => expect(mutateCommand(line)).toEqual(['']));

it.each(['kubectl get pods -o wide', 'drydock ssh node-1', 'exit'])('leaves %s alone', (line) =>
  expect(mutateCommand(line)).toEqual([]),
);
