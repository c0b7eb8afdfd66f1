/** A lab to which a release has applied the folders of testdata/projects. The archive has these folders too. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import type { Program } from '../support/program.ts';
import { typeKeys } from '../support/type-keys.ts';
import type { Release } from './releases.ts';
import { StoredLab } from './stored-lab.ts';

export const projectsArchive = 'projects.tar.gz';
/** The lab's files that name a project by its absolute path. */
const filesWithPaths = ['applied-sources.json', 'run-answers.json'];

/** Applies `notes` and runs `shop` with the lab's tools, stops the lab, and returns the paths of what is stored. */
export async function applyProjects(lab: StoredLab): Promise<string[]> {
  cpSync(path.join(import.meta.dirname, 'testdata', 'projects'), lab.home, { recursive: true });
  await lab.runIn('notes', 'kubectl apply -f plain');
  await lab.runIn('notes', 'kubectl apply -k overlay');
  await lab.runIn('notes', 'helm install notes ./chart -f mine.yaml');

  for (const line of ['pull busybox', 'tag busybox me/tool', 'login -u me -p any', 'push me/tool'])
    await lab.run(`docker ${line}`);
  // Only an answer at a terminal is remembered for the sources.
  const flags = '--build me/front=docker/site.Dockerfile --build-context me/front=pages --pull me/tool';
  const command = `cd '${lab.file('shop')}' && '${process.execPath}' '${lab.tools.cliPath}' run ${flags}; echo "exit $?"`;
  const screen = await typeKeys(command, lab.environment, [['Type their numbers', '\r']]);
  expect(screen).toMatch(/seed\.yaml.*apply -k k8s\/overlays\/dev.*values-dev\.yaml.*exit 0/s);
  await lab.run('kubectl wait --for=delete job/migrate');

  await lab.stop();
  writeFileSync(lab.file('home'), lab.home);
  return ['lab', 'shop', 'notes', 'home'];
}

/** Starts today's Drydock on the recording. Only the paths are changed, to those at which the projects are now. */
export async function openProjects(today: Program, release: Release): Promise<StoredLab> {
  const lab = new StoredLab(today).unpack(release, projectsArchive);
  const recordedHome = readFileSync(lab.file('home'), 'utf8');
  for (const file of filesWithPaths.map((name) => lab.file('lab', name)))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(recordedHome, lab.home));
  await lab.start(today);
  return lab;
}
