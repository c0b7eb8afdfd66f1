import { truncateSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, assert, expect, it, onTestFinished, vi } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import type { RunEvent } from '../../../src/formats/messages/index.ts';
import { createLabBuilder } from '../../../src/project/clusters/lab/lab-builder.ts';
import { buildImages, removeOldBuilds } from '../../../src/project/images/build-images.ts';
import { findOwnImages } from '../../../src/project/images/find-own-images.ts';
import { createImageHost } from '../../../src/project/images/image-host.ts';
import { planImages } from '../../../src/project/images/plan-images.ts';
import { listProjectFiles } from '../../../src/project/index.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';
import { runHere } from '../../support/run-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { createFolder, stepsOf } from './image-project.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 90_000 });
const home = temporaryFolder();
const lab = await startLabInProcess(path.join(home, 'lab'));
afterAll(() => lab.stop());
await lab.ready;
const kubeconfig = path.join(home, 'kubeconfig');
writeFileSync(kubeconfig, lab.kubeconfig);
const env = { HOME: home, KUBECONFIG: kubeconfig, DRYDOCK_KUBECONFIG: kubeconfig, LANG: 'C' };
const dockerfile = 'FROM busybox\nCOPY page /page\n';

function createProject(images: readonly string[], texts: Readonly<Record<string, string>>) {
  const { root, write, machine, memory } = createFolder(texts, env);
  const host = createImageHost(machine);
  const builder = createLabBuilder(machine);
  onTestFinished(builder.dispose);
  async function plan() {
    const project = await listProjectFiles(machine.files, root);
    const own = await findOwnImages(machine, { project, images, memory, builder }, async () => undefined);
    return own.type === 'found' ? planImages(host, own) : own;
  }
  async function build(onEvent: (event: RunEvent) => void = () => undefined, signal = new AbortController().signal) {
    const events: RunEvent[] = [];
    const planned = await plan();
    const note = (event: RunEvent) => events.push(event) && onEvent(event);
    const end = planned.type === 'planned' ? await buildImages(host, planned, { onEvent: note, signal }) : planned;
    return {
      end,
      planned,
      steps: stepsOf(events),
      output: events.map((event) => (event.type === 'output' ? event.text : '')).join(''),
      names: end.type === 'built' ? [...end.names.values()] : [],
      failure: end.type === 'failed' && [
        say(end.reason, inEnglish),
        path.relative(root, end.place?.file ?? ''),
        end.place?.line,
      ],
    };
  }
  async function run(line: string): Promise<string> {
    const { exitCode, output } = await runHere(line.split(' '), { cwd: root, env, startMs: 0 });
    expect(exitCode, output).toBe(0);
    return output;
  }
  const onNodes = async () => (await builder.engine.get<string[]>('/drydock/node-images')).join(' ');
  /** Builds these contents of the file `page`, and returns the build's name. */
  async function save(text: string): Promise<string> {
    write('page', text);
    return (await build()).names[0] ?? '';
  }
  async function removeOld(): Promise<readonly string[]> {
    const { planned, end } = await build();
    assert(planned.type === 'planned' && end.type === 'built');
    return removeOldBuilds(planned, end);
  }
  const stepCount = async () => (await builder.engine.get<object[]>('/images/json', { all: true })).length;
  return { root, write, machine, host, builder, plan, build, run, onNodes, save, removeOld, stepCount };
}

it('builds only what has changed, and goes back to an earlier build', async () => {
  const files = { 'api/Dockerfile': dockerfile, 'api/page': 'one', 'web/Dockerfile': dockerfile, 'web/page': 'web' };
  const { root, write, build, run } = createProject(['a-api:dev', 'a-web', 'redis:7'], files);
  const first = await build();
  expect(first.steps).toEqual([
    '$ docker build --tag=a-api:dev-ID --file=./api/Dockerfile ./api',
    '$ docker build --tag=a-web:latest-ID --file=./web/Dockerfile ./web',
    '$ minikube image load a-api:dev-ID a-web:latest-ID',
  ]);
  expect(first.output.match(/^Step \d/gm)).toEqual(['Step 1', 'Step 2', 'Step 1', 'Step 2']);

  utimesSync(path.join(root, 'api/page'), 1, 1);
  expect(await build()).toMatchObject({ steps: [], names: first.names });

  write('api/page', 'two');
  const second = await build();
  expect(second.steps).toEqual([
    '$ docker build --tag=a-api:dev-ID --file=./api/Dockerfile ./api',
    '$ minikube image load a-api:dev-ID',
  ]);
  expect(await run(`docker run --rm ${second.names[0]} cat /page`)).toBe('two');

  write('api/page', 'one');
  expect(await build()).toMatchObject({ steps: [], names: first.names });
});

it('keeps the name of a build if a file changes that the Dockerfile does not copy', async () => {
  const { write, build } = createProject(['b-shop'], { Dockerfile: dockerfile, page: 'b', 'k8s/notes.txt': 'a' });
  const { names } = await build();
  write('k8s/notes.txt', 'b');
  const again = await build();
  expect(again.names).toEqual(names);
  expect(again.steps).toContain('The image has not changed, so it keeps the name b-shop:latest-ID.');
  expect(await build()).toMatchObject({ steps: [], names });
});

it.each([
  [
    'COPY missing .',
    'COPY failed: file not found in build context or excluded by .dockerignore: stat missing: file does not exist',
  ],
  ['RUN false', "The command '/bin/sh -c false' returned a non-zero code: 1"],
  ['COPI a b', 'dockerfile parse error on line 4: unknown instruction: COPI (did you mean COPY?)'],
])('leads to the line of %s, and gives the nodes no image', async (line, error) => {
  const files = {
    'api/Dockerfile': dockerfile,
    'api/page': 'c',
    'web/Dockerfile': `${dockerfile}\n${line}`,
    'web/page': 'c',
  };
  const { build, onNodes } = createProject(['c-api', 'c-web'], files);
  expect((await build()).failure).toEqual([
    `The image c-web cannot be built: ${error}\nIts build context is “web”. To name another: drydock run --build-context c-web=FOLDER`,
    path.join('web', 'Dockerfile'),
    4,
  ]);
  expect(await onNodes()).not.toContain('c-');
});

it('removes only its own builds that nothing needs', async () => {
  const { write, save, run, removeOld, onNodes } = createProject(['d-shop'], { Dockerfile: dockerfile });
  const ofReplicaSet = await save('d1');
  await run(`kubectl create deployment d --image=${ofReplicaSet} --replicas=0`);
  await expect.poll(() => run('kubectl get replicasets -o wide')).toContain(ofReplicaSet);
  await run('kubectl set image deployment/d *=busybox');
  await run(`kubectl create cronjob d --image=${await save('d2')} --schedule=@yearly`);
  write('chart/Chart.yaml', 'apiVersion: v2\nname: d\nversion: 1.0.0\n');
  write(
    'chart/templates/map.yaml',
    'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: d }\ndata: { image: "{{ .Values.image }}" }',
  );
  await run(`helm install d ./chart --set image=${await save('d3')}`);
  await run('helm upgrade d ./chart --set image=none');
  await run(`docker create ${await save('d4')} true`);
  const renamed = await save('d5');
  await run(`docker tag ${renamed} d-mine:1`);
  await run('docker tag busybox d-shop:latest-drydock-0123456789ab');
  const unused = await save('d6');
  await save('d7');

  expect(await removeOld()).toEqual([renamed, unused]);
  expect(await run('docker run --rm d-mine:1 cat /page')).toBe('d5');
  expect((await run('docker images d-shop')).match(/^d-shop/gm)).toHaveLength(6);
  expect((await onNodes()).match(/d-shop/g)).toHaveLength(5);
});

it('loads or builds again what the user has removed', async () => {
  const { build, run, builder, onNodes } = createProject(['e-shop'], { Dockerfile: dockerfile, page: 'e' });
  const { names } = await build();
  const removeFromNodes = () => builder.engine.delete(`/drydock/node-images/${names[0]}`);
  await removeFromNodes();
  expect(await build()).toMatchObject({ names, steps: ['$ minikube image load e-shop:latest-ID'] });
  await run(`docker rmi ${names[0]}`);
  expect(await build()).toMatchObject({ names, steps: [] });
  await removeFromNodes();
  expect(await build()).toMatchObject({ names, steps: [expect.stringContaining('docker build'), expect.anything()] });
  expect(await onNodes()).toContain(names[0]);
});

it('reads a settled file once, and sees an edit that keeps its size and its times', async () => {
  const { machine, write, build, plan } = createProject(['f-shop'], { Dockerfile: dockerfile, page: 'one' });
  const { stat } = machine.files;
  let changedMs = machine.clock.nowMs() + 60_000; // still in its tick, however slow this test is
  vi.spyOn(machine.files, 'stat').mockImplementation(async (file) => {
    const facts = await stat(file);
    return facts && { ...facts, modifiedMs: 0, changedMs };
  });
  const { names } = await build();
  write('page', 'two');
  expect((await build()).names).not.toEqual(names);

  changedMs = 1;
  await plan();
  const read = vi.spyOn(machine.files, 'read');
  await plan();
  expect(read.mock.calls.filter(([file]) => file.endsWith('page'))).toEqual([]);
  write('page', 'six');
  changedMs = 2;
  expect((await build()).steps).toHaveLength(2);
});

it('names a build after the bytes that it has sent, if a file changes after the plan', async () => {
  const { write, host, plan, build, run } = createProject(['g-shop'], { Dockerfile: dockerfile, page: 'planned' });
  const planned = await plan();
  assert(planned.type === 'planned');
  write('page', 'sent');
  await buildImages(host, planned, { onEvent: () => undefined, signal: new AbortController().signal });
  write('page', 'planned');
  expect(await run(`docker run --rm ${(await build()).names[0]} cat /page`)).toBe('planned');
});

it('builds again on a changed base image of the user, and hides a secret argument', async () => {
  const { write, build, run } = createProject(['h-shop'], {
    'base/Dockerfile': dockerfile,
    'base/page': 'old',
    'shop/Dockerfile': 'FROM h-base\nARG NPM_TOKEN\nRUN echo $NPM_TOKEN >>/page',
    'compose.yaml': 'services: { shop: { build: { context: shop, args: [NPM_TOKEN=er] } } }',
  });
  await run('docker build -t h-base base');
  expect((await build()).steps[0]).toContain(' --build-arg=NPM_TOKEN=*** ');
  write('base/page', 'new');
  await run('docker build -t h-base base');
  expect(await run(`docker run --rm ${(await build()).names[0]} cat /page`)).toBe('newer\n');
});

it('stops a build that is cancelled, or whose neighbour fails', async () => {
  const slow = 'FROM busybox\nRUN echo sleeps $((6 * 7)) && sleep 600';
  const { write, build, builder, onNodes } = createProject(['i-api', 'i-web'], {
    'api/Dockerfile': slow,
    'web/Dockerfile': slow,
  });
  const stepsThatRun = async () => (await builder.engine.containers({})).length;
  const cancel = new AbortController();
  const cancelled = await build(
    (event) => event.type === 'output' && event.text.includes('42') && cancel.abort(),
    cancel.signal,
  );
  expect(cancelled.end).toEqual({ type: 'cancelled' });
  await expect.poll(stepsThatRun, { timeout: 20_000 }).toBe(0);

  write('web/Dockerfile', 'FROM busybox\nRUN echo broken $((6 * 7)) && false');
  const failed = await build();
  expect([failed.failure, failed.output]).toEqual([expect.arrayContaining([2]), expect.stringMatching(/broken 42\n$/)]);
  await expect.poll(stepsThatRun, { timeout: 20_000 }).toBe(0);
  expect(await onNodes()).not.toContain('i-');
});

it('ends the problem of a failed build when the mistake is undone, and keeps the earlier name', async () => {
  const { write, build, run } = createProject(['undo-shop'], { Dockerfile: dockerfile, page: 'undo' });
  const { names } = await build();
  const hasProblem = async () => (await run('kubectl get dockerengines -o json')).includes('failedBuild');
  write('Dockerfile', `${dockerfile}COPY missing /\n`);
  await build();
  await expect.poll(hasProblem).toBe(true);
  write('Dockerfile', dockerfile);
  expect((await build()).names).toEqual(names);
  await expect.poll(hasProblem).toBe(false);
  expect((await build()).steps).toEqual([]);
});

it('refuses a huge context before it reads it, and says what to ignore', async () => {
  const files = { Dockerfile: dockerfile, page: 'j', 'web/node_modules/a/big': '' };
  const { root, write, machine, build } = createProject(['j-shop'], files);
  expect((await build()).steps[0]).toBe(
    'Each build sends web/node_modules, which is slow. If the image does not need it, add that line to .dockerignore.',
  );
  expect((await build()).steps).toEqual([]);

  truncateSync(path.join(root, 'web/node_modules/a/big'), 300 * 2 ** 20);
  const read = vi.spyOn(machine.files, 'read');
  expect((await build()).failure).toEqual([
    `The image j-shop cannot be built: ${root} has more than 256 MiB, the most that Drydock's docker sends. Is it the right folder? If the image does not need web/node_modules, add that line to a file .dockerignore there.\nIts build context is “.”. To name another: drydock run --build-context j-shop=FOLDER`,
    'Dockerfile',
    1,
  ]);
  expect(read.mock.calls.filter(([file]) => /(page|big)$/.test(file))).toEqual([]);
  write('.dockerignore', 'web/node_modules');
  expect((await build()).end.type).toBe('built');
});

it('keeps the number of steps level over good and failed builds, and keeps the cache of an earlier stage', async () => {
  const stages =
    'FROM busybox AS tools\nRUN echo slow >/tool\nCOPY page /\nRUN grep good /page\nFROM busybox\nCOPY --from=tools /page /';
  const { write, build, save, removeOld, stepCount } = createProject(['k-shop'], { Dockerfile: stages });
  const counts: number[] = [];
  for (const round of [1, 2, 3]) {
    await save(`bad ${round}`);
    await save(`worse ${round}`);
    counts.push(await stepCount());
    write('page', `good ${round}`);
    expect((await build()).output).toMatch(/RUN echo slow >\/tool\n ---> Using cache/);
    await removeOld();
  }
  expect(counts[2]).toBe(counts[1]);
});
