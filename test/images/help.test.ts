import { expect, it } from 'vitest';
import { machinePrograms } from '../../src/images/index.ts';
import { commandOf } from '../../src/linux/lib/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { problemsOfCommand } from '../linux/lib/command-problems.ts';
import { createLab, logHas } from '../nodes/containers/lab.ts';

const agnhost = 'registry.k8s.io/e2e-test-images/agnhost:2.40';

it('declares each program that needs the machine, unless it passes its command line on', async () => {
  const undeclared = [];
  for (const [name, program] of machinePrograms({ world: createSimulatedWorld(1) })) {
    const command = await commandOf(program);
    if (command === undefined) undeclared.push(name);
    else expect(await problemsOfCommand(name, command)).toEqual([]);
  }
  expect(undeclared.sort()).toEqual([
    'etcdctl',
    'etcdutl',
    'helm',
    'jq',
    'kubectl',
    'node-entrypoint',
    'pg_dump',
    'python',
  ]);
});

it.each([
  ['node', 'node --help', 'node'],
  ['node', 'npm install --help', 'npm'],
  ['node', 'npx --help', 'npx'],
  ['node', 'yarn --help', 'yarn'],
  ['node', 'corepack --help', 'corepack'],
  ['node', 'corepack pnpm -h', 'pnpm'],
  ['postgres', 'postgres --help', 'postgres'],
  ['prom/prometheus', 'prometheus --log.level=warn -h', 'prometheus'],
  ['prom/prometheus', 'promtool', 'promtool'],
  [agnhost, '/agnhost netexec --unknown -h', 'agnhost netexec'],
])('in %s, `%s` only shows the help', async (image, line, name) => {
  const lab = createLab();
  const { id } = await lab.run({ image, command: ['sleep', 'infinity'] });
  expect(await lab.exec(id, line.split(' '))).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(`^Usage: ${name} `),
    stderr: '',
  });
});

it('starts a server with a warning for each flag that it does not declare', async () => {
  const lab = createLab();
  const { id } = await lab.run({
    image: agnhost,
    args: 'serve-hostname --port=1 --close x -port 81 --udp=false -1 --http=true'.split(' '),
  });
  await logHas(lab, id, '--http');
  expect((await lab.log(id)).replace(/^\S+ \S+ /, '')).toBe(`Serving on port 81.
agnhost: warning: --close has no effect in this lab
agnhost: warning: --http has no effect in this lab
`);
  expect((await lab.exec(id, ['curl', '-sf', 'localhost:81'])).code).toBe(0);
});
