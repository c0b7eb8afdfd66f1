import { globSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';
import { inEnglish, say } from '../../../src/base/index.ts';
import { findLessonMistakes, type LessonFolder, readTeachersLesson } from '../../../src/editor/lessons/index.ts';
import { decodeTextFile } from '../../../src/formats/index.ts';
import { openTextFolder } from '../../../src/platform/real/index.ts';

const template = await openTextFolder(path.join(root, 'media', 'my-lesson'), decodeTextFile);
const goal = 'pods: app=web, ready: 3';

type Edit = readonly [file: string, from: string, to: string];

const edited = (...edits: readonly Edit[]): LessonFolder => ({
  ...template,
  read: async (file) =>
    edits.reduce(
      (text, [name, from, to]) => (name === file ? text.replaceAll(from, to) : text),
      await template.read(file),
    ),
});

async function mistakesOf(folder: LessonFolder): Promise<readonly string[]> {
  const mistakes = await findLessonMistakes(folder, template);
  return mistakes.map(({ file, line, problem }) => `${file}:${line} ${say(problem, inEnglish)}`);
}

it.each<[...Edit, string]>([
  ['start/web.yaml', '  replicas: 1', '  replicas: 1\n replicas: [', 'start/web.yaml:7 '],
  [
    'start/web.yaml',
    'kind: Deployment',
    'kind: Deploymnt',
    'start/web.yaml:2 The cluster has no kind “Deploymnt” in apps/v1',
  ],
  ['start/web.yaml', 'apps/v1', 'v1', 'start/web.yaml:2 The kind Deployment needs “apiVersion: apps/v1”'],
  ['start/web.yaml', 'image: nginx', 'image: nginx\n---\nkind: Pod', 'start/web.yaml:19 each document needs a kind'],
  ['start/web.yaml', 'image: nginx', 'image: nginx\nkind: Service', 'start/web.yaml:18 The key “kind” is there twice'],
  ['start/web.yaml', 'apps/v1', 'networking.k8s.oi/v1', 'start/web.yaml:2 The kind Deployment needs'],
  [
    'start/web.yaml',
    'image: nginx',
    'image: nginx\n---\napiVersion: v1\nkind: List\nitems:\n- { kind: Pod, metadata: {} }\n- { kind: Secrte, metadata: {} }',
    'start/web.yaml:23 The cluster has no kind “Secrte”',
  ],
  ['lesson.yaml', goal, 'request: { resource: pdos }', 'lesson.yaml:22 The cluster has no kind “pdos”. Write “pods”'],
  ['lesson.yaml', goal, 'event: Failed, about: pdos/web-', 'lesson.yaml:22 The cluster has no kind “pdos”'],
  ['lesson.yaml', goal, 'access: delete pdos, user: a', 'lesson.yaml:22 The cluster has no kind “pdos”'],
  ['lesson.yaml', goal, 'object: servise/web', 'lesson.yaml:22 The cluster has no kind “servise”'],
  ['lesson.yaml', goal, 'object: deployments.app/web', 'lesson.yaml:22 The cluster has no kind “deployments.app”'],
  ['lesson.yaml', 'pods -l run', 'pods.apps -l run', 'lesson.yaml:24 The cluster has no kind “pods.apps”'],
  ['lesson.yaml', goal, 'of: pods,\n        cel: "objects.size( == 3"', 'lesson.yaml:23 This is not valid CEL'],
  ['lesson.yaml', goal, 'cel: "true",\n        of: pots', 'lesson.yaml:23 The cluster has no kind “pots”'],
  [
    'lesson.yaml',
    '    checks:',
    '    objects: [{ id: a, object: pods, prefer: "b.c" }]\n    checks:',
    'lesson.yaml:21 This is not valid CEL',
  ],
  ['lesson.yaml', 'minutes: 5', 'resources: [clusterrolls/a]', 'lesson.yaml:2 The cluster has no kind'],
  ['lesson.yaml', 'minutes: 5', 'minuts: 5', 'lesson.yaml:2 unknown field'],
  ['en.md', 'My lesson', 'Week 1', 'ko.md:1 This is still the text of the sample lesson'],
  ['ko.md', '내 레슨', '1주차', 'en.md:1 This is still the text of the sample lesson'],
])('finds the line at which %s has %j as %j', async (file, from, to, expected) => {
  const found = await mistakesOf(edited([file, from, to]));
  expect(found.map((mistake) => mistake.slice(0, expected.length))).toEqual([expected]);
});

it('names the one language that does not fit the steps', async () => {
  const languagesOf = async (edit: Edit) =>
    (await findLessonMistakes(edited(edit), template)).flatMap(({ onlyWith }) => onlyWith ?? []);
  expect(await languagesOf(['en.md', '## scale:', '## grow:'])).toEqual(['en.md']);
  expect(await languagesOf(['lesson.yaml', 'id: scale', 'id: grow'])).toEqual([]);
});

it('accepts a custom kind, and a lesson in one language', async () => {
  const folder = edited(
    ['lesson.yaml', goal, 'object: backups.example.com/a'],
    ['start/web.yaml', 'apps/v1', 'example.com/v1'],
    ['en.md', 'My lesson', 'Week 1'],
  );
  expect(await mistakesOf({ ...folder, paths: folder.paths.filter((file) => file !== 'ko.md') })).toEqual([]);
});

it.each([
  ['object: service/web', 'object: services/web'],
  ['absent: Service/web', 'absent: services/web'],
  ['object: svc -l app=web', 'object: services -l app=web'],
  ['podsOf: deploy/web, ready: 1', 'podsOf: deployments.apps/web, ready: 1'],
  ['condition: Available, of: deployment.apps/web', 'condition: Available, of: deployments.apps/web'],
  ['env: A, pod: web, sameAs: cm/app', 'env: A, pod: web, sameAs: configmaps/app'],
  ['request: { resource: pod }', 'request: { resource: pods }'],
])('reads { %s } as kubectl would', async (short, long) => {
  const read = (check: string) => readTeachersLesson(edited(['lesson.yaml', goal, check]), 'en');
  expect(await read(short)).toEqual(await read(long));
});

it('finds nothing in the course, in the template, and in the lessons of teachers that have been played', async () => {
  const patterns = ['{lessons,media}/*/lesson.yaml', 'test/releases/testdata/{pack/*,*/my-lesson}/lesson.yaml'];
  const folders = globSync(patterns, { cwd: root }).map((file) => path.join(root, path.dirname(file)));
  expect(folders.length).toBeGreaterThan(70);
  const found: string[] = [];
  for (const folder of folders) {
    const mistakes = await findLessonMistakes(await openTextFolder(folder, decodeTextFile), template);
    for (const { type, file, line, problem } of mistakes)
      if (type === 'unplayable') found.push(`${folder}/${file}:${line} ${say(problem, inEnglish)}`);
  }
  expect(found).toEqual([]);
});
