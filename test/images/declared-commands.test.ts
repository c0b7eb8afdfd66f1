import { expect, it } from 'vitest';
import { programs } from '../../src/images/index.ts';
import { commandOf } from '../../src/linux/lib/index.ts';
import { problemsOfCommand } from '../linux/lib/command-problems.ts';
import { createLab } from '../nodes/containers/lab.ts';

it('has no command that accepts a flag and ignores it without a reason', async () => {
  const problems = [];
  for (const [name, program] of programs) {
    const command = await commandOf(program);
    if (command !== undefined) problems.push(...(await problemsOfCommand(name, command)));
  }
  expect(problems).toEqual([]);
});

it.each(['debian', 'alpine'])('in %s, every command answers --help', async (image) => {
  // For the first three, it is an ordinary word. The others are started by an image or a workflow, and never typed.
  const withoutHelp =
    /^(?:true|false|test|pause|hello-world|.*placeholder.*|(?:missing|skipped)-command|.*-entrypoint|workflow-.*)$/;
  const lab = createLab();
  const { id } = await lab.run({ image, command: ['sleep', 'infinity'], workingDir: '/scratch' });
  const script = 'echo "#!drydock $0" > "$0"; chmod +x "./$0"; "./$0" --help';
  for (const name of [...programs.keys()].filter((each) => !withoutHelp.test(each))) {
    const { code, stdout } = await lab.exec(id, ['sh', '-c', script, name]);
    expect.soft([code, ...stdout.split(/\s/, 2)]).toEqual([0, 'Usage:', name]);
  }
});

it('reads the help flag of Prometheus like its other switches', async () => {
  const lab = createLab();
  const { id } = await lab.run({ image: 'prom/prometheus', command: ['sleep', 'infinity'] });
  const run = (...args: string[]) => lab.exec(id, ['prometheus', ...args]);
  expect(await run('--help=true')).toEqual(await run('--help'));
  expect(await run('--no-help', '--version')).toEqual(await run('--version'));
});
