/** Opens what the releases have stored. test/long/released-data.test.ts records it. */
import { cpSync, globSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { readLessonAt } from '../../scripts/lesson/course.ts';
import { isFinished, mayOpen, noProgress, parseProgress } from '../../src/editor/lessons/index.ts';
import { buildProgram } from '../support/program.ts';
import { checkNodeConfig, checkObjects, checkPastAndBackup, checkPod, checkTools } from './check-lab.ts';
import { hasNodeConfig, type Release, recordedFile, releasesSince } from './releases.ts';
import { StoredLab } from './stored-lab.ts';
import { readProgress } from '../support/read-progress.ts';

const today = await buildProgram();

const unpack = (release: Release, name: string): StoredLab => new StoredLab(today).unpack(release, name);

const firstFormatFiles = (folder: string) => readdirSync(folder).filter((name) => /-\d{16}$/.test(name));

describe('a lab', { timeout: 120_000 }, () => {
  it('of d8aef317 opens whole, and keeps no file that this release would change', async () => {
    const lab = unpack('d8aef317', 'lab.tar.gz');
    await lab.start(today);
    await checkObjects(lab);
    await checkPod(lab);
    expect(firstFormatFiles(lab.file('lab', 'etcd'))).toEqual([]);
  });

  it.each(releasesSince('b1c1bcab'))('of %s opens whole, also with the files of d8aef317 in it', async (release) => {
    const [lab, older] = [unpack(release, 'lab.tar.gz'), unpack('d8aef317', 'lab.tar.gz')];
    cpSync(older.file('lab', 'etcd'), lab.file('lab', 'etcd'), { recursive: true });
    await lab.start(today);
    await checkObjects(lab);
    await checkTools(lab);
    if (hasNodeConfig(release)) await checkNodeConfig(lab);
    await checkPastAndBackup(lab);
    expect(readdirSync(lab.file('lab', 'older-1', 'etcd'))).toEqual(firstFormatFiles(older.file('lab', 'etcd')));
  });

  it('is recorded without a private key, also in base64', () => {
    const forms = ['PRIVATE KEY', 'UFJJVkFURSBLRV', 'BSSVZBVEUgS0VZ', 'QUklWQVRFIEtFW'];
    const archives = globSync(path.join(import.meta.dirname, 'testdata', '*', '*.tar.gz').replaceAll('\\', '/'));
    expect(archives.length).toBeGreaterThan(0);
    for (const archive of archives) {
      const bytes = gunzipSync(readFileSync(archive));
      expect(
        forms.filter((form) => bytes.includes(form)),
        archive,
      ).toEqual([]);
    }
  });
});

describe('progress', () => {
  const read = (release: Release, name: string) => readFileSync(recordedFile(release, name), 'utf8');

  it.each(releasesSince('b1c1bcab'))('in VS Code of %s, and its export, are read whole', (release) => {
    const stored: object = JSON.parse(read(release, 'progress.json'));
    expect(Object.fromEntries(Object.entries(stored).map(([id, each]) => [id, parseProgress(each)]))).toMatchObject(
      stored,
    );
    const imported = readProgress(read(release, 'progress-export.json')).lessons;
    expect(Object.fromEntries(imported)).toMatchObject(stored);
  });

  it.each(releasesSince('b1c1bcab'))('of %s names only lessons and steps that still exist', async (release) => {
    const stored: Record<string, { doneSteps: string[] }> = JSON.parse(read(release, 'progress.json'));
    const gone: string[] = [];
    for (const [id, { doneSteps }] of Object.entries(stored)) {
      const { steps } = await readLessonAt(id, 'en');
      gone.push(...doneSteps.filter((done) => !steps.some((step) => step.id === done)).map((done) => `${id}/${done}`));
    }
    expect(gone).toEqual([]);
  });

  // The recorded progress has every step done. So a task that replaces a step has to take over its id.
  it.each(releasesSince('b1c1bcab'))('of %s keeps a lesson finished, and goes on from each step', async (release) => {
    const stored: Record<string, { doneSteps: string[] }> = JSON.parse(read(release, 'progress.json'));
    const locked: string[] = [];
    for (const [id, { doneSteps }] of Object.entries(stored)) {
      const lesson = await readLessonAt(id, 'en');
      expect(isFinished(lesson, { ...noProgress, doneSteps }), id).toBe(true);
      for (const [count, next] of doneSteps.slice(0, -1).entries())
        if (!mayOpen(lesson, next, { ...noProgress, doneSteps: doneSteps.slice(0, count) }))
          locked.push(`${id}/${next}`);
    }
    expect(Object.keys(stored)).toContain('first-app');
    // This lesson has got another order since. Its learner first gets the step that has moved up.
    expect(locked).toEqual(release === 'b1c1bcab' ? ['kube-proxy/rules'] : []);
  });
});
