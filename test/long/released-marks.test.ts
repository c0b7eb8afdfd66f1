/** Lets the last release with folder marks store some. UPDATE=1 records them for test/releases/folder-marks.test.ts. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { buildRelease, hasReleases } from '../releases/build-release.ts';
import { record } from '../releases/record-archive.ts';
import { StoredLab } from '../releases/stored-lab.ts';
import { buildProgram } from '../support/program.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { sampleSince } from './sample-releases.ts';

const release = '3a4ebb62';
beforeEach(({ skip }) => skip(!hasReleases, 'this clone lacks the released commits'));

it(`${release} marks what untrusted folders write`, async () => {
  const old = buildRelease(release);
  const lab = new StoredLab(old);
  await lab.start(old);
  await inFolder(lab, 'friend', async () => {
    await lab.run('kubectl create configmap of-friend');
    await lab.run('ssh node-3 touch /root/of-friend');
    await lab.run('docker volume create of-friend');
  });
  await lab.run('kubectl patch folder friend --type merge -p {"spec":{"trusted":true}}');
  await inFolder(lab, 'only-read', () => lab.run('kubectl get pods'));
  await lab.run('etcdctl snapshot save backup.db');
  await lab.stop();
  record(lab, release, 'trusted-marks.tar.gz', ['lab', 'backup.db']);

  await lab.start(old);
  await lab.run('kubectl create namespace argocd');
  await inFolder(lab, 'stranger', async () => {
    await lab.soon('kubectl apply -f', path.join(import.meta.dirname, '../releases/testdata/marked.yaml'));
    await lab.soon('kubectl exec web -- sh -c', 'echo 안녕 >/notes/note; sync');
    await lab.run('ssh node-2 touch /root/of-stranger');
    mkdirSync(lab.file('image'));
    writeFileSync(lab.file('image', 'Dockerfile'), 'FROM busybox\nRUN echo in-image >/built\n');
    await lab.run('docker build -t stranger/app image');
    await lab.run('docker run --name theirs -v theirs:/v stranger/app touch /v/file');
  });
  await lab.run(
    'docker run -d --rm --name mine node:24-alpine node -e',
    'console.log(6 * 7); setInterval(() => 0, 1e6)',
  );
  await expect.poll(() => lab.run('kubectl get pods'), { timeout: 60_000 }).toContain('WaitingForTrust');
  await lab.run('etcdctl snapshot save backup.db');
  await lab.stop();
  record(lab, release, 'untrusted-marks.tar.gz', ['lab', 'backup.db']);

  // A recording has no keys, so only this test has the folder's own kubeconfig.
  const theirs = await lab.run('kubeconfig --folder stranger --data-dir', lab.file('lab'));
  await lab.start(await buildProgram());
  writeFileSync(lab.file('kubeconfig'), theirs);
  await expect(lab.run('kubectl create configmap late')).rejects.toThrow('for an untrusted folder');
  expect(existsSync(lab.file('lab', 'pki', 'etcd', 'guest.key'))).toBe(false);
});

it.each(sampleSince('64255d3e'))('%s migrates a lab with marks, which is then trusted', async (later) => {
  const program = buildRelease(later);
  const lab = new StoredLab(program).unpack(release, 'untrusted-marks.tar.gz');
  expect((await lab.start(program)).log()).toContain('drydock up --trust');
  await lab.stop();
  record(lab, later, 'migrated-held.tar.gz', ['lab']);

  await (await spawnLab(program, lab.home, ['--data-dir', lab.file('lab'), '--trust'])).stop();
  record(lab, later, 'migrated-trusted.tar.gz', ['lab']);
});

/** Works as a window in Restricted Mode did: it names its folder to the lab, and uses that folder's kubeconfig. */
async function inFolder(lab: StoredLab, name: string, work: () => Promise<unknown>): Promise<void> {
  const spec = { path: `/home/kim/${name}`, trusted: false };
  const folder = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'Folder', metadata: { name }, spec };
  writeFileSync(lab.file('folder.json'), JSON.stringify(folder));
  await lab.run('kubectl apply -f folder.json');
  const admin = readFileSync(lab.file('kubeconfig'));
  writeFileSync(lab.file('kubeconfig'), await lab.run(`kubeconfig --folder ${name} --data-dir`, lab.file('lab')));
  await work();
  writeFileSync(lab.file('kubeconfig'), admin);
}
