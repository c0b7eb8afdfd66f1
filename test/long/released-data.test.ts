/**
 * Builds a sample of the releases, lets each store data, and opens that with today's Drydock. Then it goes back: the
 * release must refuse the migrated lab, or lose nothing of it.
 * UPDATE=1 also records the data for test/releases.
 */
import { cpSync, existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { buildRelease, hasReleases } from '../releases/build-release.ts';
import {
  checkNodeConfig,
  checkObjects,
  checkPastAndBackup,
  checkPod,
  checkPostgres,
  checkRaft,
  checkTools,
} from '../releases/check-lab.ts';
import { importFromExtension } from '../releases/extension-module.ts';
import {
  fillFormerNames,
  fillNodeConfig,
  fillPostgres,
  fillRaft,
  fillStore,
  fillTools,
  noteObjects,
} from '../releases/fill-lab.ts';
import { practiseIn } from '../releases/practice.ts';
import { applyProjects, projectsArchive } from '../releases/projects.ts';
import { record } from '../releases/record-archive.ts';
import { hasNodeConfig, newestLabFormatOf, type Release, recordedFile, releasesSince } from '../releases/releases.ts';
import { StoredLab } from '../releases/stored-lab.ts';
import { beginLesson, begunLessons } from '../releases/teachers-pack.ts';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { addRuntime } from '../../scripts/lesson/runtimes.ts';
import { buildProgram } from '../support/program.ts';
import { isOfSample, sampledReleases, sampleSince } from './sample-releases.ts';

const isRecording = process.env['UPDATE'] === '1';
const today = await buildProgram();
beforeEach(({ skip }) => skip(!hasReleases, 'this clone lacks the released commits'));

/** Starts a release on a lab that today's Drydock has used. It must refuse a format that it does not know. */
async function goBack(lab: StoredLab, release: Release): Promise<void> {
  const format = Number(readFileSync(lab.file('lab', 'format-version'), 'utf8'));
  const starting = lab.start(buildRelease(release));
  if (format <= newestLabFormatOf(release)) await starting;
  else await expect(starting).rejects.toThrow(`by a newer Drydock, nothing was changed. It has format ${format}`);
}

it('opens a lab of d8aef317, and loses nothing on the way back and forward', async () => {
  const [old, lab] = [buildRelease('d8aef317'), new StoredLab(today)];
  await lab.start(old);
  await fillStore(lab, 16);
  await noteObjects(lab);
  await lab.stop('SIGKILL');
  record(lab, 'd8aef317', 'lab.tar.gz', ['lab', 'objects.json']);
  cpSync(lab.file('kubeconfig'), lab.file('old-kubeconfig'));
  const { server } = await lab.start(today);
  await checkObjects(lab);
  await checkPod(lab);
  await lab.run('kubectl --kubeconfig old-kubeconfig get nodes --server', server);
  await noteObjects(lab, 'by-today');

  await lab.start(old);
  await lab.run('kubectl create configmap by-old');
  await lab.start(today);
  await checkObjects(lab);
  await lab.start(today, lab.file('lab', 'older-1'));
  expect(await lab.run('kubectl get configmap by-old -o name')).toBe('configmap/by-old\n');
});

it('loses nothing of a lab that releases have used in turn', async () => {
  const lab = new StoredLab(today);
  const [first, second] = [buildRelease('d8aef317'), buildRelease('b1c1bcab')];
  await lab.start(first);
  await fillStore(lab, 0);
  await lab.start(second);
  await lab.run('kubectl create configmap between --from-literal=word=past');
  const revision = await lab.run('kubectl get configmap between -o jsonpath={.metadata.resourceVersion}');
  await lab.run('kubectl delete configmap between');
  await noteObjects(lab);
  for (const release of sampleSince('3bbbc089')) await lab.start(buildRelease(release));
  await lab.start(today);
  for (const release of sampleSince('d8aef317', 'd8aef317', 'b1c1bcab')) {
    await goBack(lab, release);
    await lab.start(today);
  }
  await checkObjects(lab);
  await lab.run('restore --revision', revision);
  expect(await lab.soon('kubectl get configmap between -o jsonpath={.data.word}')).toBe('past');
});

it.each(sampleSince('b1c1bcab'))(
  'opens a lab of %s, and loses nothing on the way back and forward',
  async (release) => {
    const old = buildRelease(release);
    const lab = new StoredLab(old);
    await lab.start(old);
    await fillStore(lab, 4);
    if (hasNodeConfig(release)) await fillNodeConfig(lab);
    await fillTools(lab);
    await noteObjects(lab);
    await lab.stop();
    record(lab, release, 'lab.tar.gz', ['lab', 'objects.json', 'revision', 'backup.db']);
    lab.tools = today;
    for (const index of [0, 1]) {
      if (index > 0) await goBack(lab, release);
      await lab.start(today);
      await checkObjects(lab);
      await checkTools(lab);
      if (hasNodeConfig(release)) await checkNodeConfig(lab);
      await noteObjects(lab, `turn-${index}`);
    }
    await checkPastAndBackup(lab);
    expect(await lab.run('restore backup.db')).not.toContain('another lab'); // though its authority was renewed
  },
);

it.each(sampleSince('b1c1bcab'))(
  'opens three control planes of %s, also after d8aef317 has run there',
  async (release) => {
    const old = buildRelease(release);
    const lab = new StoredLab(today);
    await lab.start(old);
    await fillStore(lab, 0);
    await fillRaft(lab);
    await noteObjects(lab);
    await lab.stop('SIGKILL');
    await lab.start(today);
    for (const each of [release, 'd8aef317'] as const) await goBack(lab, each);
    await lab.start(today);
    await checkObjects(lab);
    await checkRaft(lab);
  },
);

it.each([[[]], [['3a4ebb62']]] as const)(
  'keeps an add-on off that 0.4 could not run, also after %j and after a restore',
  async (between) => {
    const lab = new StoredLab(today);
    const expectOff = async () => {
      await lab.soon('kubectl wait pod -l app=metallb --for=jsonpath={.status.conditions[0].reason}=SchedulingGated');
      await lab.soon('kubectl wait service/web --for=jsonpath={.status.loadBalancer.ingress[0].ip}=127.0.0.1');
      expect(await lab.run('kubectl get pods -l app=metallb -o jsonpath={..nodeName}')).toBe('');
    };
    await lab.start(buildRelease('2bb8cc2a'));
    await lab.run('kubectl create deployment metallb --image=quay.io/metallb/controller:v0.13.12');
    for (const release of between) await lab.start(buildRelease(release));
    await lab.soon('etcdctl snapshot save backup.db');

    await lab.start(today);
    for (const isRestored of [false, true]) {
      if (isRestored) await lab.run('restore backup.db');
      await lab.run('kubectl create service loadbalancer web --tcp=18086');
      await expectOff();
    }
  },
);

it.each(sampleSince('b1c1bcab'))('opens a PostgreSQL database of %s', async (release) => {
  const lab = new StoredLab(today);
  await addRuntime(today, 'postgres');
  await lab.start(buildRelease(release));
  await fillPostgres(lab);
  await lab.start(today);
  await checkPostgres(lab);
});

it('keeps a database, an Ingress and a container of 64255d3e running that the originals would refuse', async () => {
  const old = buildRelease('64255d3e');
  const lab = new StoredLab(old);
  const livenessProbe = { exec: { command: ['sh', '-c', 'pgrep redis-server'] }, periodSeconds: 1 };
  const redis = { name: 'redis', args: ['--maxmemory-clients', '1mb'], livenessProbe };
  await lab.start(old);
  await lab.run('kubectl create deployment cache --image=redis:7');
  await lab.run(
    'kubectl patch deployment cache -p',
    JSON.stringify({ spec: { template: { spec: { containers: [redis] } } } }),
  );
  await lab.run('kubectl rollout status deployment/cache');
  await lab.run('kubectl create deployment web --image=nginx');
  await lab.run('kubectl expose deployment web --port=80');
  const rewrite = '--annotation=nginx.ingress.kubernetes.io/rewrite-target=/$2';
  await lab.run(`kubectl create ingress web --class=nginx --rule=/app(/|$)(.*)*=web:80 ${rewrite}`);
  await lab.run('docker run -d --name kept redis:7 --maxmemory-clients 1mb');

  lab.tools = today;
  await lab.start(today);
  expect(await lab.soon('kubectl exec deployment/cache -- sh -c', 'pgrep redis-server && redis-cli ping')).toContain(
    'PONG',
  );
  expect(await lab.run('kubectl rollout history deployment/cache')).not.toMatch(/^3/m);
  expect(await lab.soon('docker exec kept redis-cli ping')).toBe('PONG\n');
  expect(await lab.soon('kubectl exec deployment/web -- curl -sf', 'http://lab-ingress.kube-system/app/')).toContain(
    'Welcome',
  );
  await expect(lab.run('docker run --rm redis:7 --maxmemory-clients 1mb')).rejects.toThrow('maxmemory-clients');
});

it('keeps a digest of 3bbbc089 and a failed Helm release working, also after a restore', async () => {
  const old = buildRelease('3bbbc089');
  const lab = new StoredLab(old);
  await lab.start(old);
  await fillFormerNames(lab);
  const pod = (await lab.soon('kubectl get pods -l app=pinned -o jsonpath={.items[0].metadata.name}')).trim();
  await lab.run('etcdctl snapshot save backup.db');

  lab.tools = today;
  for (const isRestored of [false, true]) {
    await lab.start(today, lab.file(isRestored ? 'other' : 'lab'));
    if (isRestored) await lab.run('restore backup.db');
    expect(await lab.soon(`kubectl exec ${pod} -- cat /etc/alpine-release`)).toMatch(/^3\.20\./);
    expect(await lab.run('helm uninstall failed')).toBe('release "failed" uninstalled\n');
  }
});

it.each(sampleSince('64255d3e'))('%s migrates a lab of 3bbbc089', async (release) => {
  const old = buildRelease('3bbbc089');
  const lab = new StoredLab(old).unpack('3bbbc089', 'lab.tar.gz');
  await lab.start(old);
  await fillFormerNames(lab);
  await lab.run('kubectl create deployment metallb --image=quay.io/metallb/controller:v0.13.12');
  await lab.soon('kubectl wait pod -l app=metallb --for=condition=PodScheduled');

  await lab.start(buildRelease(release));
  await lab.run('kubectl wait pod -l app=metallb --for=jsonpath={.status.conditions[0].reason}=SchedulingGated');
  await lab.run('kubectl get configmap drydock-pinned-digests -n kube-system');
  await lab.stop();
  record(lab, release, 'migrated-lab.tar.gz', ['lab', 'objects.json', 'revision', 'backup.db']);
});

it.each(sampleSince('64255d3e'))('%s applies and runs projects', async (release) => {
  const old = buildRelease(release);
  const lab = new StoredLab(old);
  await lab.start(old);
  record(lab, release, projectsArchive, await applyProjects(lab));
});

it.each(begunLessons.filter(isOfSample))("$release takes half of the teacher's lesson $name", async (begun) => {
  const lab = new StoredLab(today);
  record(lab, begun.release, `begun-${begun.name}.tar.gz`, await beginLesson(lab, begun));
});

// Only the machines of 204befc7 need a migration, and no recording has a cluster of kubeadm.
it.each(sampleSince('204befc7', '204befc7'))(
  'opens a cluster that kubeadm has built on empty machines of %s',
  async (release) => {
    const old = buildRelease(release);
    const lab = new StoredLab(today);
    const prepare = [
      'containerd config default >/etc/containerd/config.toml; systemctl restart containerd',
      'echo net.ipv4.ip_forward=1 >/etc/sysctl.d/k8s.conf; sysctl --system',
      'swapoff -a; sed -i /swap/d /etc/fstab',
      // On machines of 0.5, Flannel worked without this module, so the migration loads it.
      ...(release === '204befc7' ? [] : ['echo br_netfilter >/etc/modules-load.d/k8s.conf; modprobe br_netfilter']),
    ].join('; ');
    const kubectl = 'ssh node-1 kubectl --kubeconfig /etc/kubernetes/admin.conf';
    const uids = () => lab.soon(`${kubectl} get node/node-1 configmap/kept -o jsonpath={..metadata.uid}`);
    await lab.start(old, undefined, true);
    for (const node of ['node-1', 'node-2']) await lab.run(`ssh ${node}`, prepare);
    await lab.run('ssh node-1 kubeadm init --pod-network-cidr=10.244.0.0/16');
    const join = await lab.run('ssh node-1 kubeadm token create --print-join-command');
    await lab.run(`${kubectl} create configmap kept`);
    const before = await uids();
    expect(before.split(' ')).toHaveLength(2);
    await lab.start(today, undefined, true);
    expect(await uids()).toBe(before);
    await lab.run('ssh node-2', join);
    expect(await lab.soon(`${kubectl} get node node-2 -o name`)).toBe('node/node-2\n');

    const flannel = readFileSync(path.join(old.checkout, 'lessons/build-cluster/files/flannel.yaml'), 'utf8');
    await lab.run('ssh node-1', `cat >flannel.yaml <<'END'\n${flannel}END`);
    await lab.run(`${kubectl} apply -f flannel.yaml`);
    for (const node of ['node-1', 'node-2'])
      expect(await lab.soon(`ssh ${node} cat /run/flannel/subnet.env`)).toContain('FLANNEL_NETWORK=10.244.0.0/16');
  },
);

it.each(sampledReleases)('the recorded progress is what %s stores when all lessons are done', async (release) => {
  const { checkout } = buildRelease(release);
  const source = ['editor/lessons', 'lessons'].map((folder) => path.join(checkout, 'src', folder)).find(existsSync);
  const entry = releasesSince('204befc7').includes(release) ? 'index' : 'progress';
  const { parseProgress, formatProgressFile } = await import(pathToFileURL(`${source}/${entry}.ts`).href);
  const lessons = new Map(
    globSync('lessons/*/lesson.yaml', { cwd: checkout })
      .sort()
      .map((file) => {
        const { id, steps } = parse(readFileSync(path.join(checkout, file), 'utf8'));
        const doneSteps = steps.map((step: { id: string }) => step.id);
        const [first] = doneSteps;
        const written = { note: '메모', texts: { [first]: '답' }, choices: { [`${first}/`]: 'a' } };
        return [id, parseProgress({ doneSteps, hints: { [first]: 1 }, solutions: [], ...written })];
      }),
  );
  const practice = releasesSince('3bbbc089').includes(release) ? await practiseIn(checkout) : undefined;
  const files = {
    'progress.json': `${JSON.stringify(Object.fromEntries(lessons))}\n`,
    ...(formatProgressFile && {
      'progress-export.json': formatProgressFile(lessons, practice?.state['practice.record']),
    }),
    ...(practice && { 'practice.json': `${JSON.stringify(practice.state)}\n`, 'practice-codes.txt': practice.codes }),
  };
  for (const [name, text] of Object.entries<string>(files)) {
    if (isRecording) writeFileSync(recordedFile(release, name), text);
    expect(text).toBe(readFileSync(recordedFile(release, name), 'utf8'));
  }
});

it.each(sampleSince('64255d3e'))('%s packs all work of a learner', async (release) => {
  const { checkout } = buildRelease(release);
  const { packWork, unpackWork } = await importFromExtension(checkout, 'work-archive');
  const { formatProgressFile } = await import(pathToFileURL(`${checkout}/src/editor/lessons/index.ts`).href);
  const files = Object.entries({
    'lessons/helm': 'files/웹.yaml',
    'lessons/teacher.week-9': 'mine.yaml',
    project: 'files/db.yaml',
    'own-lessons': 'tour/lesson.yaml',
    'terminal-home': '.bashrc',
  }).map(([folder, file]) => ({ folder, path: file, content: Buffer.from(`of ${folder}`) }));
  const progress = readFileSync(recordedFile(release, 'progress-export.json'), 'utf8');
  const work = { progress, exercises: formatProgressFile(new Map()), latestExercise: undefined, files };
  const archive = await packWork(work, []);
  expect(await unpackWork(archive)).toMatchObject({ type: 'work', work });
  if (isRecording) writeFileSync(recordedFile(release, 'work.tar.gz'), archive);
});

it.each(sampledReleases)('reads every lesson of %s with all its steps', async (release) => {
  const { checkout } = buildRelease(release);
  const files = globSync('lessons/*/lesson.yaml', { cwd: checkout }).map((file) => path.join(checkout, file));
  expect(files).not.toEqual([]);
  const idsOf = ({ steps }: { steps: readonly { id: string }[] }) => steps.map(({ id }) => id);
  for (const file of files)
    for (const language of ['en', 'ko'] as const)
      expect(idsOf(await readLessonAt(path.dirname(file), language))).toEqual(idsOf(parse(readFileSync(file, 'utf8'))));
});
