// @module-tag isolated
import { utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, assert, expect, it, onTestFinished, vi } from 'vitest';
import { inEnglish, say } from '../../../../src/base/index.ts';
import type { RunEvent } from '../../../../src/formats/messages/index.ts';
import {
  buildImages,
  createImageHost,
  planImages,
  removeOldBuilds,
} from '../../../../src/tools/project/images/index.ts';
import { listProjectFiles } from '../../../../src/tools/project/index.ts';
import { startLabInProcess } from '../../../support/in-process-lab.ts';
import { runHere } from '../../../support/run-here.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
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
  onTestFinished(host.dispose);
  const plan = async () =>
    planImages(host, { project: await listProjectFiles(machine.files, root), images, memory }, async () => undefined);
  async function build(onEvent: (event: RunEvent) => void = () => undefined, signal?: AbortSignal) {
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
  const onNodes = async () => (await host.engine.get<string[]>('/drydock/node-images')).join(' ');
  /** Builds these contents of the file `page`, and returns the build's name. */
  async function save(text: string): Promise<string> {
    write('page', text);
    return (await build()).names[0] ?? '';
  }
  async function removeOld(): Promise<readonly string[]> {
    const { planned, end } = await build();
    assert(planned.type === 'planned' && end.type === 'built');
    return removeOldBuilds(host, planned, end);
  }
  const stepCount = async () => (await host.engine.get<object[]>('/images/json', { all: true })).length;
  return { root, write, machine, host, plan, build, run, onNodes, save, removeOld, stepCount };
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
    `The image c-web cannot be built: ${error}`,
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
