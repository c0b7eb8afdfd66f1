import { afterAll, expect, it } from 'vitest';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { startEngineLab, tarOf } from './engine-lab.ts';

const lab = await startEngineLab();
afterAll(() => lab.stop());
const { send, build, push } = await lab.docker(['system:masters']);
const read = async () => (await lab.api().resource(resourceRefs.DockerOverview).get({ name: 'local' })).status;
const named = async (name: string) => (await read()).containers.find((each) => each.name === name);
const filesOf = (name: string) =>
  expect.poll(async () => (await named(name))?.ownLayer?.files.map(({ change, path }) => `${change} ${path}`), {
    timeout: 30_000,
  });
const start = async (name: string, config: object) => {
  await send(`POST /containers/create?name=${name}`, { Image: 'me/app:2', ...config });
  await send(`POST /containers/${name}/start`);
};

it('tells which layers two builds share, and which of them the last build has reused', async () => {
  const Dockerfile = 'FROM alpine\nCOPY util /\nENV TOKEN=hunter2\nCOPY app /\n';
  await build('me/app:1', { Dockerfile, util: '', app: '1' });
  await build('me/app:2', { Dockerfile, util: '', app: '2' });
  await push('me/app:1');
  const { stacks, pushed } = await read();
  const [second, first, alpine, shared] = stacks;
  expect(stacks.map(({ names, base, isImage }) => [names, base, isImage])).toEqual([
    [['me/app:2'], shared?.id, true],
    [['me/app:1'], shared?.id, true],
    [['alpine:latest'], undefined, true],
    [[], alpine?.id, false],
  ]);
  const layers = [shared, first, second].flatMap((stack) => stack?.layers ?? []);
  expect(
    layers.map(({ instruction, lastBuild, sizeBytes }) => [instruction, lastBuild, sizeBytes !== undefined]),
  ).toEqual([
    ['COPY util /', 'cached', true],
    ['ENV TOKEN=***', 'cached', false],
    ['COPY app /', undefined, true],
    ['COPY app /', 'built', true],
  ]);
  expect(alpine?.pulledAs).toBe('alpine:latest');
  expect(pushed).toEqual([{ name: 'me/app:1', digest: first?.digest }]);
});

it('lists the own layer without the files of volumes, also after a copy into the stopped container', async () => {
  const Cmd = ['sh', '-c', 'touch /memo /deep/data/kept; echo >> /app; rm /etc/os-release; sleep 1000'];
  await start('writer', { Cmd, HostConfig: { Binds: ['notes:/deep/data'] } });
  const files = ['changed /app', 'deleted /etc/os-release', 'added /memo'];
  await filesOf('writer').toEqual(files);
  await send('POST /containers/writer/stop?t=0');
  await filesOf('writer').toEqual(files);
  await send('PUT /containers/writer/archive?path=/', await tarOf({ new: '' }));
  await filesOf('writer').toEqual([...files, 'added /new']);
  expect((await named('writer'))?.mounts).toEqual([{ type: 'volume', source: 'notes', target: '/deep/data' }]);
});

it('tells a stop from a failure, also after a kill of the lab, and shows no password', async () => {
  await start('failed', { Cmd: ['ls', 'swordfish'], Env: ['DB_PASSWORD=swordfish'] });
  await send('POST /containers/failed/wait');
  const states = async () => (await read()).containers.map(({ name, state }) => `${name} ${state}`);
  expect(await states()).toEqual(['failed exited', 'writer stopped']);
  await lab.killAndStart();
  await send('GET /containers/json');
  expect(await states()).toEqual(['failed exited', 'writer stopped']);
  expect((await named('failed'))?.command).toBe('ls ***');
  await filesOf('writer').toHaveLength(4);
});

it('names a container’s image by its id once the tag has moved on', async () => {
  const before = await named('writer');
  await build('me/app:2', { Dockerfile: 'FROM alpine\nENV A=1\n' });
  expect([before?.image, (await named('writer'))?.image]).toEqual(['me/app:2', before?.imageId]);
});
