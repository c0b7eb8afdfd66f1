// @module-tag fixed-ports
// @module-tag isolated
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { lessonsFolder } from '../../scripts/lesson/course.ts';
import { recordLesson } from '../../scripts/lesson/output/record-lesson.ts';
import { playLesson } from '../../scripts/lesson/play-lesson.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

vi.setConfig({ testTimeout: 600_000 });
const program = await buildProgram();

it('records a teacher’s lesson, keeps a true recording, and reports and replaces a stale one', async () => {
  const home = temporaryFolder();
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const folder = path.join(home, 'heal-and-scale');
  cpSync(path.join(lessonsFolder, 'heal-and-scale'), folder, { recursive: true });
  const file = path.join(folder, 'recording.yaml');
  const record = () => recordLesson(folder, { program }).then(() => readFileSync(file, 'utf8'));
  writeFileSync(file, 'groups: []');
  await expect(record()).rejects.toThrow('is not a recording');
  rmSync(file);

  const first = await record();
  expect(await record()).toBe(first);

  writeFileSync(file, first.replace('RESTARTS', 'REBOOTS'));
  await playLesson(folder, { program });
  expect(log.mock.calls.join('\n')).toMatch(/prints other lines\n- NAME.*REBOOTS.*\n\+ NAME.*RESTARTS/);
  expect(await record()).not.toContain('REBOOTS');

  writeFileSync(path.join(folder, 'output.yaml'), 'apply: [{ of: get pods, mark: Flying }]');
  await expect(record()).rejects.toThrow('does not print "Flying"');
  writeFileSync(path.join(folder, 'output.yaml'), 'apply: [{ of: get pods, run: 9 }]');
  await expect(record()).rejects.toThrow('does not run "kubectl get pods" 9 times');
});
