import { expect, it } from 'vitest';
import { createLab } from './lab.ts';

const reason =
  'this lab was started with --untrusted, so it starts no programs of containers as processes of this machine';

it.each([
  ['node:22', 'node -e 1'],
  ['node:22', 'npm install left-pad'],
  ['python:3.13', 'python -c 1'],
  ['postgres', 'postgres'],
  ['postgres', 'pg_dump'],
  ['bitnami/kubectl', 'kubectl version'],
  ['alpine/helm', 'helm version'],
])('in %s, a script of an untrusted lab is refused %s', async (image, command) => {
  const lab = createLab({ untrusted: true });
  const { id } = await lab.run({ image, command: ['sleep', '100'] });
  expect(await lab.exec(id, ['sh', '-c', command])).toEqual({
    stdout: '',
    stderr: `${command.split(' ')[0]}: ${reason}\n`,
    code: 126,
  });
  await lab.runtime.removeContainer(id);
});

it("an untrusted lab does not start an image's own Node.js program", async () => {
  await expect(createLab({ untrusted: true }).run({ image: 'luksa/kubia' })).rejects.toThrow(reason);
});

it('an untrusted lab runs a shell behind the entrypoint of the node image', async () => {
  const lab = createLab({ untrusted: true });
  const { id } = await lab.run({ image: 'node:22', args: ['sh', '-c', 'exit 7'] });
  expect(await lab.exit(id)).toBe(7);
});
