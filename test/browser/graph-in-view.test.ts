// @module-tag browser-only
// @module-tag hours
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { readLessons } from '../../scripts/lesson/course.ts';
import { it } from '../support/window/fixture.ts';
import { findHiddenInGraph } from './graph-in-view.ts';

/*
 * LESSONS=pods,rbac chooses lessons. SNAPSHOTS=FOLDER keeps the plays there, so that the next run only draws.
 * SCREENSHOTS=1 saves a picture of each finished step in screens/graph.
 */
it('each step of each lesson has its idea in view in the graph', async ({ browser, scratch, steps }) => {
  const chosen = process.env['LESSONS']?.split(',');
  const lessons = (await readLessons('en')).filter(({ id }) => chosen?.includes(id) ?? true);
  assert.ok(lessons.length > 0, 'LESSONS names no lesson');
  const folder = path.resolve(process.env['SNAPSHOTS'] ?? scratch);
  const fileOf = (id: string): string => path.join(folder, `${id}.json`);
  mkdirSync(folder, { recursive: true });

  const unplayed = lessons.map(({ id }) => id).filter((id) => !existsSync(fileOf(id)));
  const recorder = path.join(import.meta.dirname, 'graph-record-lessons.ts');
  if (unplayed.length > 0)
    await once(spawn(process.execPath, [recorder, folder, ...unplayed], { stdio: 'inherit' }), 'exit');

  for (const lesson of lessons)
    await steps.step(lesson.id, async () => {
      assert.ok(existsSync(fileOf(lesson.id)), 'its play has failed');
      const snapshots = JSON.parse(readFileSync(fileOf(lesson.id), 'utf8'));
      const findings = [
        ...(await findHiddenInGraph(browser, lesson, snapshots, 'ko')),
        ...(await findHiddenInGraph(browser, lesson, snapshots, 'en')),
      ];
      assert.ok(findings.length === 0, findings.join('\n'));
    });
});
