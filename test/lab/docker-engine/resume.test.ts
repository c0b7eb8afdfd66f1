import { expect, it, onTestFinished } from 'vitest';
import { startEngineLab } from './engine-lab.ts';

it('lets a container find another that the next start resumes after it', { timeout: 120_000 }, async () => {
  const lab = await startEngineLab();
  onTestFinished(lab.stop);
  const { send, run } = await lab.docker(['system:masters']);
  await send('POST /images/create?fromImage=nginx&tag=latest');
  await send('POST /networks/create', { Name: 'shop' });
  const HostConfig = { NetworkMode: 'shop' };
  for (const [name, other] of [
    ['web', 'app'],
    ['app', 'web'],
  ]) {
    const Cmd = ['sh', '-c', `getent hosts ${other} || echo unknown; sleep 1d`];
    await send(`POST /containers/create?name=${name}`, { Image: 'nginx', Tty: true, Cmd, HostConfig });
    await send(`POST /containers/${name}/start`);
  }
  const logOf = async (name: string) => (await send(`GET /containers/${name}/logs?stdout=1&tail=1`)).text;
  await expect.poll(() => logOf('web'), { timeout: 30_000 }).toBe('unknown');

  await lab.killAndStart();
  await expect.poll(() => logOf('web'), { timeout: 30_000 }).toMatch(/\.3 +app$/);
  await expect.poll(() => logOf('app'), { timeout: 30_000 }).toMatch(/\.2 +web$/);
  expect(await run({ Image: 'nginx', Cmd: ['getent', 'hosts', 'web'], HostConfig })).toMatch(/\.2 +web$/);
});
