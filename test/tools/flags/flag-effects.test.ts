import { expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { runHelm } from '../../../src/tools/helm/commands/run-helm.ts';
import { threeWayPatch } from '../../../src/tools/kubectl/resources/apply-patch.ts';
import { withLastApplied } from '../../../src/tools/kubectl/resources/last-applied.ts';
import { runKubectl } from '../../../src/tools/kubectl/run-kubectl.ts';
import { flag, parseFlags } from '../../../src/tools/shared/index.ts';
import { createFakeMachine } from '../kubectl/fake-machine.ts';

it('warns of a flag that is not simulated, unless it has its default', () => {
  const flags = {
    cached: flag.noEffect(flag.boolean('nothing is cached')),
    gpu: flag.notSimulated(flag.boolean('there is no GPU')),
  };
  expect(flags.cached.help).toBe('No effect: nothing is cached');
  expect(parseFlags(flags, ['--cached', '--gpu=false']).warnings(inEnglish)).toEqual([]);
  expect(parseFlags(flags, ['--gpu']).warnings(inEnglish)).toEqual([
    'WARNING: --gpu has no effect in the lab: there is no GPU.',
  ]);
});

it.each([
  [
    'kubectl version --client --profile cpu',
    0,
    'WARNING: --profile has no effect in the lab: this kubectl has no Go profiler.',
  ],
  ['kubectl config view --merge=false', 1, 'error: if merge==false a precise file must be specified'],
  ['kubectl cluster-info dump -o name', 1, 'error: this kubectl dumps only json or yaml, not "name"'],
  [
    'helm template web --dry-run=sever',
    1,
    'Error: invalid dry-run value ("sever"). Must be "none", "server", or "client"',
  ],
  ['helm template web --output-dir out -s a.yaml', 1, 'Error: --show-only does not work with --output-dir'],
])('%s says what it does not do', async (line, exitCode, message) => {
  const [tool, ...args] = line.split(' ');
  const machine = createFakeMachine();
  expect(await (tool === 'helm' ? runHelm : runKubectl)(machine, args)).toBe(exitCode);
  expect(machine.printed.errors.split('\n')[0]).toBe(message);
  expect([...machine.requests, ...machine.written]).toEqual([]);
});

it('kubectl apply --overwrite=false refuses to undo a change of someone else', () => {
  const web = { name: 'web', image: 'nginx' };
  const metadata = { name: 'web', uid: '1', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z' };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [web] } };
  const applied = withLastApplied(pod);
  const applyOver = (containers: readonly object[], overwrite = false) => {
    const live = { ...applied, spec: { containers } };
    return () => threeWayPatch(live, applied, overwrite);
  };
  const sidecar = { name: 'sidecar', image: 'busybox' };
  expect(applyOver([{ ...web, image: 'redis' }])).toThrow('conflicts with changes made from original to current');
  expect(applyOver([sidecar])).toThrow('conflicts with changes made from original to current');
  expect(applyOver([sidecar, { ...web, tty: true }])).not.toThrow();
  expect(applyOver([{ ...web, image: 'redis' }], true)).not.toThrow();
});

it('kubectl --match-server-version refuses a server of another version', async () => {
  const machine = createFakeMachine({ answers: { 'GET /version': { gitVersion: 'v1.0.0' } } });
  expect(await runKubectl(machine, ['options'])).toBe(0);
  expect(await runKubectl(machine, ['options', '--match-server-version'])).toBe(1);
  expect(machine.printed.errors).toMatch(/v1\.0\.0/);
});
