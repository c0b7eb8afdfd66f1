import { mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { connect } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import {
  dockerContainers,
  dockerImages,
  dockerNetworks,
  dockerVolumes,
  pods,
} from '../../../src/kubernetes/api/index.ts';
import { readTar } from '../../../src/lab/docker-engine/files/tar-archive.ts';
import { FileSystem, Volume } from '../../../src/linux/kernel/index.ts';
import { asCp949, savedForms } from '../../saved-forms.ts';
import { startEngineLab, tarOf } from './engine-lab.ts';
import { needsPosix } from '../../support/needs.ts';
import { shownMode } from '../../support/portable.ts';

const lab = await startEngineLab();
afterAll(lab.stop);
const docker = await lab.docker(['system:masters']);
await docker.send('POST /images/create?fromImage=alpine');
const shell = (script: string, ...Binds: string[]) => ({
  Image: 'alpine',
  Cmd: ['sh', '-c', script],
  HostConfig: { Binds },
});
const patient = { timeout: 15_000 };

it('lets in only the administrator, and no web page', async () => {
  await expect((await lab.docker()).send('GET /_ping')).rejects.toThrow();
  expect((await (await lab.docker(['developers'])).send('GET /_ping')).status).toBe(403);
  expect((await docker.send('GET /_ping', undefined, { origin: 'https://example.com' })).status).toBe(403);
  expect(await docker.send('GET /_ping')).toEqual({ status: 200, text: 'OK' });
});

it('deletes the earlier builds of a DockerImage with it, and no other image without a name', async () => {
  const ids = async () => JSON.parse((await docker.send('GET /images/json')).text).map(({ Id }: { Id: string }) => Id);
  const buildTwice = async (name: string) => {
    for (const turn of [1, 2]) await docker.build(name, { Dockerfile: `FROM alpine\nCMD ["${name}", "${turn}"]` });
  };
  await buildTwice('mine');
  const before = await ids();
  await buildTwice('lesson');
  await lab.api().resource(dockerImages).delete({ name: 'machine:lesson:latest' });
  expect(await ids()).toEqual(before);
});

it('deletes a DockerVolume and a DockerNetwork, but not while a container uses them', async () => {
  const [name, api] = ['attached', lab.api()];
  const kinds = [api.resource(dockerVolumes), api.resource(dockerNetworks)];
  await docker.send('POST /networks/create', { Name: name });
  const HostConfig = { Binds: [`${name}:/data`], NetworkMode: name };
  await docker.send(`POST /containers/create?name=${name}`, { Image: 'alpine', Cmd: ['sleep', '999'], HostConfig });
  await docker.send(`POST /containers/${name}/start`);
  for (const kind of kinds)
    await expect(kind.delete({ name })).rejects.toMatchObject({ status: { reason: 'Conflict' } });
  await api.resource(dockerContainers).delete({ name });
  for (const kind of kinds) {
    await kind.delete({ name });
    expect((await kind.list({})).items).toEqual([]);
  }
  for (const kind of ['volumes', 'networks']) expect((await docker.send(`GET /${kind}/${name}`)).status).toBe(404);
});

it('takes no push under the address of a mirror, but serves pushed images there', async () => {
  const Dockerfile = 'FROM alpine\nCMD ["echo", "mine"]';
  for (const name of ['k8s.gcr.io/pause', 'mirror.gcr.io/library/nginx', 'registry.hub.docker.com/you/app']) {
    await docker.build(name, { Dockerfile });
    expect((await docker.push(name)).error, name).toBe('denied: requested access to the resource is denied');
  }
  await docker.build('me/mirrored', { Dockerfile });
  await docker.push('me/mirrored');
  await docker.send('POST /images/create?fromImage=mirror.gcr.io/me/mirrored&tag=latest');
  expect(await docker.run({ Image: 'mirror.gcr.io/me/mirrored' })).toBe('mine');
  expect((await docker.send('POST /images/create?fromImage=k8s.gcr.io/echoserver&tag=9')).text).toContain(
    'There are the tags',
  );
});

it('changes a mounted folder, but never through its links', async () => {
  const [site, secrets] = [path.join(lab.home, 'site'), path.join(lab.home, 'secrets')];
  for (const folder of [site, secrets]) mkdirSync(folder);
  writeFileSync(path.join(secrets, 'key'), 'secret');
  writeFileSync(path.join(site, 'old'), 'text');
  symlinkSync(secrets, path.join(site, 'out'));
  symlinkSync(path.join(secrets, 'key'), path.join(site, 'key'));
  expect(await docker.run(shell('cd /s; ls; mv old new; ln -s /etc link', `${site}:/s`))).toBe('key  old  out');
  const script = 'cd /s; cat key; echo x > out/key; rm out; mkdir out; echo x > out/key; mv new key';
  expect(await docker.run(shell(script, `${site}:/s`))).not.toMatch(/^secret/m);
  expect(readdirSync(site)).toEqual(['key', 'link', 'out']);
  expect([site, secrets].map((folder) => readFileSync(path.join(folder, 'key'), 'utf8'))).toEqual(['text', 'secret']);
  expect(await docker.run(shell('rm /s/key', `${site}:/s:ro`))).toMatch(/Read-only file system$/);
});

it('lets docker cp replace neither a file by a folder nor a folder by a file', async () => {
  const mixed = path.join(lab.home, 'mixed');
  mkdirSync(path.join(mixed, 'folder'), { recursive: true });
  const names = ['file', 'folder/inner'];
  for (const name of names) writeFileSync(path.join(mixed, name), name);
  await docker.send('POST /containers/create?name=mixed', shell('true', `${mixed}:/s`));
  const to = async (name: string) =>
    (await docker.send('PUT /containers/mixed/archive?path=/s&noOverwriteDirNonDir=true', await tarOf({ [name]: '' })))
      .text;
  expect(await to('file/')).toMatch(/cannot overwrite non-directory .*file.* with directory/);
  expect(await to('folder')).toMatch(/cannot overwrite directory .*folder.* with non-directory/);
  await docker.send('DELETE /containers/mixed');
  expect(names.map((name) => readFileSync(path.join(mixed, name), 'utf8'))).toEqual(names);
});

it('changes no file if the archive of docker cp is cut off or refused', async () => {
  const whole = path.join(lab.home, 'whole');
  mkdirSync(path.join(whole, 'folder'), { recursive: true });
  const names = ['first', 'second'];
  for (const name of names) writeFileSync(path.join(whole, name), name);
  const binds = [`${whole}:/s`, `${path.join(whole, 'folder')}:/s/fixed:ro`];
  await docker.send('POST /containers/create?name=whole', shell('sleep 999', ...binds));
  await docker.send('POST /containers/whole/start');
  const to = async (archive: Uint8Array) =>
    (await docker.send('PUT /containers/whole/archive?path=/s&noOverwriteDirNonDir=true', archive)).status;
  const archive = await tarOf({ first: 'new', second: 'x'.repeat(1000) });
  const refused = [
    archive.subarray(0, 1600),
    archive.subarray(0, 2100), // in the last block of the file
    await tarOf({ first: 'new', folder: '' }),
    await tarOf({ first: 'new', 'fixed/file': '' }),
  ];
  for (const each of refused) expect(await to(each)).toBe(400);
  await docker.send('DELETE /containers/whole?force=1');
  expect(names.map((name) => readFileSync(path.join(whole, name), 'utf8'))).toEqual(names);
});

it.each([
  ['mv /in/a /out/b; rm -r /in/d', { 'out/b': 'a' }],
  ['mv /in/a /twice/a; mv /in/d /twice/d/', { 'in/a': 'a', 'in/d/s': 's' }],
  ['mv /in/a /all/in/a', { 'in/a': 'a', 'in/d/s': 's' }],
  ['rm -rf "$UNSET"; mv /in/a "$UNSET"', { 'in/a': 'a', 'in/d/s': 's' }],
])('loses no file between mounted folders: %s', needsPosix, async (script, expected) => {
  const all = mkdtempSync(path.join(lab.home, 'all'));
  for (const name of ['in/d', 'out']) mkdirSync(path.join(all, name), { recursive: true });
  for (const name of ['in/a', 'in/d/s']) writeFileSync(path.join(all, name), path.basename(name));
  const [from, to] = [path.join(all, 'in'), path.join(all, 'out')];
  await docker.run(shell(script, `${from}:/in`, `${to}:/out`, `${from}:/twice`, `${all}:/all`));
  const files = readdirSync(all, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.join(parentPath, name))
    .map((file) => [path.relative(all, file).replaceAll(path.sep, '/'), readFileSync(file, 'utf8')]);
  expect(Object.fromEntries(files)).toEqual(expected);
});

it('copies onto a file that is mounted alone', async () => {
  const file = path.join(lab.home, 'alone');
  writeFileSync(file, 'old');
  await docker.send('POST /containers/create?name=alone', shell('true', `${file}:/etc/alone`));
  expect((await docker.send('PUT /containers/alone/archive?path=/etc', await tarOf({ alone: 'new' }))).status).toBe(
    200,
  );
  expect(readFileSync(file, 'utf8')).toBe('new');
  await docker.send('DELETE /containers/alone');
});

it('copies a file with a very long name into a mounted folder', async () => {
  const [folder, name] = [path.join(lab.home, 'long'), 'n'.repeat(250)];
  mkdirSync(folder);
  await docker.send('POST /containers/create?name=long', shell('true', `${folder}:/s`));
  await docker.send('PUT /containers/long/archive?path=/s', await tarOf({ [name]: 'text' }));
  expect(readdirSync(folder)).toEqual([name]);
  await docker.send('DELETE /containers/long?force=1');
});

it('keeps the rights of a moved file, and a folder that is moved into itself', async () => {
  const project = path.join(lab.home, 'project');
  mkdirSync(path.join(project, 'd'), { recursive: true });
  writeFileSync(path.join(project, 'd', 'secret'), '', { mode: 0o600 });
  expect(await docker.run(shell('cd /p; mv d/secret d/moved; ln -s d l; mv d l/', `${project}:/p`))).toMatch(/^mv: /);
  expect(statSync(path.join(project, 'd', 'moved')).mode & 0o777).toBe(shownMode(0o600));
});

it('tells how much a volume holds', async () => {
  await docker.run(shell('printf 12345 > /v/file', 'measured:/v'));
  expect(JSON.parse((await docker.send('GET /system/df')).text).Volumes).toContainEqual({
    Name: 'measured',
    Driver: 'local',
    UsageData: { Size: 5, RefCount: 1 },
  });
});

it('survives an upgrade behind a request that has not been answered', async () => {
  const socket = connect(path.join(lab.home, 'lab', 'docker', 'docker.sock'));
  socket.write(
    'GET /events HTTP/1.1\r\nHost: x\r\n\r\nGET /_ping HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n',
  );
  await once(socket.resume(), 'close');
  expect((await docker.send('GET /_ping')).status).toBe(200);
});

it('sends all output of an exec to a client that has ended its input', async () => {
  await docker.send('POST /containers/create?name=late', shell('sleep 60'));
  await docker.send('POST /containers/late/start');
  const exec = { Cmd: ['sh', '-c', 'sleep 0.3; echo last line'], AttachStdout: true };
  const { Id } = JSON.parse((await docker.send('POST /containers/late/exec', exec)).text);
  const socket = docker.connect();
  const headers = 'Host: x\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Length: 2';
  await new Promise((resolve) => socket.write(`POST /exec/${Id}/start HTTP/1.1\r\n${headers}\r\n\r\n`, resolve));
  await docker.send('GET /_ping'); // so the body arrives after the headers, as that of the real docker does
  expect(await text(socket.end('{}'))).toContain('last line');
  await docker.send('DELETE /containers/late?force=1');
});

it('stops a Dockerfile whose variables double', async () => {
  const { error } = await docker.build('x', {
    Dockerfile: `FROM alpine\nENV A=${'a'.repeat(9000)}\n${'ENV A=$A$A\n'.repeat(40)}`,
  });
  expect(error).toBe('a line has grown beyond 64 KiB');
});

it('has its images, pushes, volumes and containers after kill -9', async () => {
  await docker.build('me/kept', {
    Dockerfile: 'FROM alpine\nCOPY a /\nRUN rm /etc/group\nCMD cat /a && ! test -e /etc/group',
    a: 'built',
  });
  await docker.push('me/kept');
  await docker.build('loaded', { Dockerfile: 'FROM alpine\nCOPY b /\nCMD cat /b', b: 'only on the nodes' });
  await docker.send('POST /drydock/node-images/loaded');
  await docker.send('DELETE /images/loaded');
  await docker.run(shell('echo written > /data/a', 'data:/data'));
  const bind = `${path.join(lab.home, 'owned')}:/owned`;
  await docker.run(shell('touch /owned/a; chown 7:8 /owned/a', bind));
  await docker.send('POST /containers/create?name=always', {
    ...shell('sleep 999'),
    HostConfig: { RestartPolicy: { Name: 'always' } },
  });
  await docker.send('POST /containers/always/start');
  const others = {
    running: {},
    stopped: {},
    foreground: { AttachStdout: true },
    interactive: { OpenStdin: true, StdinOnce: true },
  };
  for (const [name, config] of Object.entries(others)) {
    await docker.send(`POST /containers/create?name=was-${name}`, { ...shell('sleep 999'), ...config });
    await docker.send(`POST /containers/was-${name}/start`);
  }
  await docker.send('POST /containers/was-stopped/kill');
  await docker.build('failed', { Dockerfile: 'FROM alpine\nCOPY c /\nCOPY missing /', c: 'a step of a failed build' });
  const imagesAndSteps = async () => (await docker.send('GET /images/json?all=1')).text.match(/"Id":"[^"]+"/g);
  const before = await imagesAndSteps();
  await lab.killAndStart();
  expect(await imagesAndSteps()).toEqual(before);
  const spec = {
    restartPolicy: 'Never',
    containers: [
      { name: 'kept', image: 'me/kept' },
      { name: 'loaded', image: 'loaded', imagePullPolicy: 'Never' },
    ],
  };
  const inDefault = { name: 'kept', namespace: 'default' };
  await lab
    .api()
    .resource(pods)
    .create({ metadata: inDefault, spec } as never);
  await expect
    .poll(async () => (await lab.api().resource(pods).get(inDefault)).status?.phase, patient)
    .toBe('Succeeded');
  expect(await docker.run({ Image: 'me/kept' })).toBe('built');
  expect(await docker.run(shell('cat /data/a', 'data:/data'))).toBe('written');
  expect(await docker.run(shell('stat -c %u:%g /owned/a', bind))).toBe('7:8');
  expect((await lab.api().resource(dockerContainers).get({ name: 'always' })).status.state).toBe('running');
  const stateOf = async (name: string) =>
    (
      await lab
        .api()
        .resource(dockerContainers)
        .get({ name: `was-${name}` })
    ).status.state;
  expect(await Promise.all(Object.keys(others).map(stateOf))).toEqual(['running', 'exited', 'exited', 'exited']);
});

it('answers nonsense with a cause, and never with a 500', async () => {
  const doors = fc.constantFrom(
    ...[
      'containers/create?name=',
      'networks/create?',
      'volumes/create?',
      'auth?',
      'build?t=',
      'images/create?fromImage=',
      'v2/a/b/blobs/uploads/?digest=',
    ].map((door) => `POST /${door}`),
    ...['containers/json?filters=', 'images/json?filters=', 'networks/', 'v2/a/b/manifests/'].map(
      (door) => `GET /${door}`,
    ),
    'PUT /v2/a/b/manifests/',
    'DELETE /images/',
  );
  const keys = fc.constantFrom('Name', 'Cmd', 'Env', 'Labels', 'HostConfig', 'Volumes', 'config', '__proto__');
  const bodies = fc.oneof(
    fc.uint8Array({ size: 'large' }),
    fc.dictionary(keys, fc.jsonValue()).map((body) => ({ Image: 'alpine', ...body })),
  );
  await fc.assert(
    fc.property(doors, fc.oneof(fc.string(), fc.json()), bodies, async (door, word, body) => {
      const { status = 0, text } = await docker.send(door + encodeURIComponent(word), body);
      expect(status, text).toBeLessThan(500);
      if (status >= 400) expect(text).toMatch(/"message":"[^"]/);
    }),
    { numRuns: 300 },
  );
});

it('builds the same image from a Dockerfile however it was saved, and copies bytes as they are', async () => {
  const text = 'FROM alpine\nENV A=가게 \\\n  B=2\nCOPY <<END /a\n1\nEND\nCOPY . /c\n';
  for (const save of Object.values(savedForms)) {
    const [Dockerfile, ignore] = [save(text), save('x\nDockerfile\n')].map((bytes) => Buffer.from(bytes));
    await docker.build('saved', { Dockerfile: Dockerfile ?? '', '.dockerignore': ignore ?? '' });
    expect(
      await docker.run({ Image: 'saved', Cmd: ['sh', '-c', 'echo $A$B; wc -c </a; ls -A /c; cat /c/.d* | wc -c'] }),
    ).toBe(`가게2\n2\n.dockerignore\n${ignore?.length}`);
    await docker.send('DELETE /images/saved?force=1');
  }
  expect(JSON.stringify(await docker.build('saved', { Dockerfile: Buffer.from(asCp949(text)) }))).toMatch(
    'dockerfile parse error on line 2: This is not UTF-8 text',
  );
});

it('names a file of an archive that is too large, with the limit for one file', async () => {
  const header = (await tarOf({ 'video.mp4': Buffer.alloc(70_000_000) })).subarray(0, 1024);
  const files = new FileSystem(new Volume(), new Map(), () => 0);
  await expect(readTar([header], files, () => undefined)).rejects.toThrow(
    '"video.mp4" has 67 MiB, but the lab takes at most 64 MiB in one file. For a build, list it in .dockerignore',
  );
});

it('creates the missing parents of bind mounts, and says why it cannot', async () => {
  const place = (name: string): string => path.join(lab.home, 'var', 'db', name);
  expect(await docker.run(shell('echo a >/a/file; sync', `${place('a')}:/a`, `${place('b')}:/b`))).toBe('');
  expect(readFileSync(place('a/file'), 'utf8')).toBe('a\n');
  expect(await docker.run(shell('true', `${place('a/file/x/y')}:/a`))).toMatch(/^error while mounting .*mkdir/);
});

it('copies patterns as BuildKit does, but never one file over another', async () => {
  const build = (lines: string) =>
    docker.build('patterns', { Dockerfile: `FROM alpine\n${lines}`, 'a.json': 'a', 'b.json': 'b' });
  await build('WORKDIR /app\nCOPY *.json /app\nCOPY yarn.lock* ./\nCOPY b*.json /file');
  expect(await docker.run({ Image: 'patterns', Cmd: ['sh', '-c', 'echo *; cat /file'] })).toBe('a.json b.json\nb');
  for (const sources of ['*.json', 'a.json b.json'])
    expect((await build(`COPY ${sources} /app`)).error).toMatch('/app is not a folder, so only the last');
  expect((await build('COPY target/*.jar /')).error).toMatch('lstat /target: no such file');
});
