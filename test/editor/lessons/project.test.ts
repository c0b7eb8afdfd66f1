import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonsFolder } from '../../../scripts/lesson/course.ts';
import {
  copyProjectFiles,
  readReference,
  supplyFile,
} from '../../../src/editor/extension/course/project/project-files.ts';
import { parseLesson } from '../../../src/editor/lessons/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('fills only the missing and empty files of the project', async () => {
  const folder = temporaryFolder();
  const inProject = (name: string): string => path.join(folder, 'files', name);
  const own = ['api.yaml', 'web.yaml', 'web/app.js'].map(inProject);
  await copyProjectFiles(path.join(lessonsFolder, 'project-2'), folder);
  for (const file of own) writeFileSync(file, 'mine');
  await copyProjectFiles(path.join(lessonsFolder, 'project-5'), folder);
  const supplied: string[] = [];
  for (const [name, text] of await readReference(lessonsFolder, 4))
    if (await supplyFile(inProject(name), text)) supplied.push(name);
  expect(supplied).toEqual(['web-service.yaml', 'config.yaml', 'db.yaml', 'ingress.yaml']);
  expect(own.map((file) => readFileSync(file, 'utf8'))).toEqual(['mine', 'mine', 'mine']);
  expect(readFileSync(inProject('db.yaml'), 'utf8')).toContain('claimName');
});

it.each([
  ['milestone: 2', 'absent: pods'],
  ['', 'trial: drain'],
])('refuses a milestone or a trial in another lesson: %s %s', (field, check) => {
  const structure = `id: a\nminutes: 5\n${field}\nsteps: [{ id: a, type: do, checks: [{ id: a, ${check} }] }]`;
  expect(() => parseLesson(structure, '# A\n\nA.\n\n## a: A\n\nA.\n\n- check a: A\n')).toThrow('course’s project');
});
