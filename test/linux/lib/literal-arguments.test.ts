import { expect, it } from 'vitest';
import { createLab } from '../../nodes/containers/lab.ts';

it.each(['debian', 'busybox'])('takes --help as data unless it stands alone, in %s', async (image) => {
  const lab = createLab();
  const { id } = await lab.run({ image, command: ['sleep', '1000'] });
  const script = `env test --help; echo $?
    env [ --help ]; echo $?
    env [ --help = x ]; echo $?
    env echo --help x
    env echo -- --help
    expr --help = --help
    for name in [ echo printf expr yes; do env $name --help | head -1 | cut -d ' ' -f 1,2; done`;
  const { stdout } = await lab.exec(id, ['sh', '-c', script]);
  expect(stdout).toBe(
    '0\n0\n1\n--help x\n-- --help\n1\nUsage: [\nUsage: echo\nUsage: printf\nUsage: expr\nUsage: yes\n',
  );
});
