// @module-tag virtual-time
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { lessonsFolder, readLessonAt, readLessons } from '../../../scripts/lesson/course.ts';
import { withLab } from '../../../scripts/lesson/lab.ts';
import { learnerEnvironment } from '../../../scripts/lesson/terminal.ts';
import { PlayerTerminals } from '../../../src/editor/extension/course/player/player-terminals.ts';
import { startShellInProcess } from '../../../src/editor/web/shell-in-process.ts';
import { waiter } from '../../../scripts/lesson/until.ts';
import { createLessonScene, type SceneOwnership } from '../../../src/editor/extension/course/scene/lesson-scene.ts';
import { listOutsideItems } from '../../../src/editor/extension/course/scene/outside-items.ts';
import { supplyEarlierWork } from '../../../src/editor/extension/course/project/supply.ts';
import { startFirstApp } from '../../../src/editor/extension/course/welcome/first-app.ts';
import type { Lesson } from '../../../src/editor/lessons/index.ts';
import { createSeededRandom } from '../../../src/platform/simulated/index.ts';
import { buildProgram } from '../../support/program.ts';

vi.setConfig({ testTimeout: 600_000 });
const program = await buildProgram();
const seed = Number(process.env['SEED'] ?? 1);

type Lab = Parameters<Parameters<typeof withLab>[1]>[0];

function toolsOf(lab: Lab) {
  const settings = { labFolder: lab.folder, ownFolder: path.join(lab.home, 'terminal'), language: 'en' } as const;
  const { cliPath } = program;
  const terminals = new PlayerTerminals({
    waiter,
    start: startShellInProcess,
    cliPath,
    settings,
    environment: learnerEnvironment(lab.home),
  });
  const place = { workspaceFolders: [lab.home], workingFolder: lab.home, kubeconfig: lab.session.kubeconfigPath };
  const terminal = terminals.enter(place, true, () => undefined);
  return {
    lab,
    terminals,
    async run(line: string) {
      const { output, hasFailed } = await terminal.run({ run: line });
      expect(hasFailed, `${line}: ${output}`).toBe(false);
      return output;
    },
    sceneOf: (lesson: Lesson, ownership: SceneOwnership = {}) =>
      createLessonScene(lab.session, lesson, path.join(lessonsFolder, lesson.id), {
        ...{ cliPath, folder: lab.home, onLog: () => undefined },
        ...ownership,
      }),
    list: (lesson: Lesson) => listOutsideItems(lab.session, lab.session.client, lesson),
  };
}

const inLab = (play: (tools: ReturnType<typeof toolsOf>) => Promise<void>) =>
  withLab({ program, time: 'virtual', isOnDisk: true }, async (lab) => {
    const tools = toolsOf(lab);
    await play(tools).finally(() => tools.terminals.stop());
  });

/** For each thing that a lesson declares, a command that makes one. */
function makersOf({ id, resources, nodeLabels, nodes }: Lesson) {
  const ofResources = resources.flatMap(({ resource, name, labelSelector }, index) => {
    const named = name ?? `${id}-${index} --label ${labelSelector}`;
    const image = name?.replace('machine:', '') ?? /name=([\w-]+)/.exec(labelSelector ?? '')?.[1];
    const makers: Record<string, string> = {
      namespaces: `kubectl create namespace ${name}`,
      pods: `kubectl run ${name} --image=nginx`,
      clusterrolebindings: `kubectl create clusterrolebinding ${name} --clusterrole=view`,
      dockercontainers: `docker create --name ${named} busybox`,
      dockervolumes: `docker volume create ${named}`,
      dockernetworks: `docker network create ${named}`,
      dockerimages: `docker tag busybox ${image}`,
    };
    return makers[resource] ?? [];
  });
  return [
    ...ofResources,
    ...nodeLabels.map((key) => `kubectl label node node-2 ${key}=mine`),
    ...(nodes?.files ?? []).map((file) => `ssh ${file.ssh} touch ${file.path}`),
  ];
}

it(`deletes only what was made while a lesson was open, and asks about the rest (SEED=${seed})`, () =>
  inLab(async ({ run, sceneOf, list }) => {
    const random = createSeededRandom(seed);
    const lessons = (await readLessons('en')).filter((lesson) => makersOf(lesson).length > 0);
    expect(lessons.length).toBeGreaterThan(15);
    await run('docker pull busybox');
    for (const whole of lessons) {
      const nodes = whole.nodes && { ...whole.nodes, setUp: [] };
      const lesson = { ...whole, nodes, start: [], broken: [], repository: false };
      const makers = makersOf(lesson).map((line) => ({ line, phase: Math.floor(random.next() * 3) }));
      const make = async (phase: number) => {
        const known = (await list(lesson)).map(({ id }) => id);
        const lines = makers.filter((maker) => maker.phase === phase);
        for (const { line } of lines) await run(line);
        const made = (await list(lesson)).filter(({ id }) => !known.includes(id));
        expect(made).toHaveLength(lines.length);
        return made;
      };

      const before = await make(0);
      const first = sceneOf(lesson);
      await first.set();
      const whileOpen = await make(1);
      await first.dispose();
      const whileClosed = await make(2);
      const agrees = random.next() < 0.5;
      const mayDelete = vi.fn(async (_: readonly string[]) => agrees);
      const second = sceneOf(lesson, { wasBegun: true, mayDelete });
      if (random.next() < 0.5) await second.set();
      await second.clear();

      const mayBeUsers = whileOpen.filter(
        ({ title, declaration }) =>
          /^(Namespace|DockerVolume) /.test(title) || before.some((old) => old.declaration === declaration),
      );
      const unclear = [...mayBeUsers, ...whileClosed];
      expect(mayDelete.mock.calls.flat(2).sort(), lesson.id).toEqual(unclear.map(({ title }) => title).sort());
      const kept = agrees ? before : [...before, ...unclear];
      expect((await list(lesson)).map(({ id }) => id).sort(), lesson.id).toEqual(kept.map(({ id }) => id).sort());
    }
    expect(await run('kubectl get configmaps -n kube-system')).not.toContain('drydock-lesson');
  }));

it('spares a Compose project that is started and a container that is renamed during the lesson, also right after a restart', () =>
  inLab(async ({ lab, run, sceneOf, list }) => {
    const lesson = await readLessonAt('docker-compose', 'en');
    const project = 'name: diary\nservices: { web: { image: nginx, volumes: ["data:/data"] } }\nvolumes: { data: }\n';
    writeFileSync(path.join(lab.home, 'compose.yaml'), project);
    await run('docker compose up -d && docker compose down && docker create --name mine nginx');
    await lab.restart();
    const scene = sceneOf(lesson);
    await scene.set();
    await run('docker compose up -d && docker rename mine store');
    await scene.clear();
    const titles = [
      'DockerContainer store',
      'DockerContainer diary-web-1',
      'DockerNetwork diary_default',
      'DockerVolume diary_data',
    ];
    expect((await list(lesson)).map(({ title }) => title)).toEqual(titles);

    const mayDelete = vi.fn(async () => true);
    await sceneOf(lesson, { mayDelete }).clear();
    expect(mayDelete).not.toHaveBeenCalled();
    await sceneOf(lesson, { wasBegun: true, mayDelete }).clear(); // as with the progress of an earlier release
    expect(mayDelete.mock.calls).toEqual([[titles]]);
    expect(await list(lesson)).toEqual([]);
  }));

it('overwrites nothing of the user’s when a lesson, a milestone or the first app begins', () =>
  inLab(async ({ lab, run, sceneOf }) => {
    await run('kubectl create namespace street && kubectl create namespace guestbook && kubectl cordon node-2');
    await run('kubectl create deployment hello --image=nginx');
    await run('kubectl create deployment web -n guestbook --image=nginx');
    await run(`kubectl patch cm kube-proxy -n kube-system -p '{"data":{"config.conf":"mode: ipvs"}}'`);
    const format = "-o jsonpath='{.metadata.uid}{.spec}{.data}'";
    const things = [
      'ns street',
      'node node-2',
      'deploy hello',
      'deploy web -n guestbook',
      'cm kube-proxy -n kube-system',
    ];
    const look = () => run(things.map((thing) => `kubectl get ${thing} ${format}`).join(' && '));
    const before = await look();

    const refused = sceneOf(await readLessonAt('network-policy', 'en'));
    await expect(refused.set()).rejects.toMatchObject({ reason: 'not ours', subject: 'Namespace street' });
    await refused.clear();
    const proxy = sceneOf({ ...(await readLessonAt('kube-proxy', 'en')), start: ['start/mode.yaml'] });
    await proxy.set();
    expect(await look()).toContain('mode: iptables');
    await proxy.clear();
    await startFirstApp(lab.session, path.join(lessonsFolder, 'first-app', 'files', 'hello-app.yaml'));
    const project = { lessonsFolder, folder: path.join(lab.home, 'project'), namespace: 'guestbook', onUnusable() {} };
    for (const milestone of [2, 1]) await supplyEarlierWork(lab.session, { ...project, milestone });

    expect(await look()).toBe(before);
    expect(await run('kubectl get deploy,svc -n guestbook -o name')).toBe('deployment.apps/web\n');
  }));
