import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { readCourse, readLessonAt } from '../../scripts/lesson/course.ts';
import { sharedCacheFolder } from '../support/program.ts';
import type { Walk } from '../support/window/walk.ts';
import { findHiddenInGraph, type WindowSize } from './graph-in-view.ts';

/**
 * Plays the chosen lessons, unless `folder` has their snapshots. Then it draws them in both languages, one step
 * of the test for each lesson. The core path must also fit the smaller window.
 */
export async function checkLessonsInGraph(
  browser: Browser,
  steps: Pick<Walk, 'step'>,
  folder: string,
  chosen: readonly string[],
): Promise<void> {
  const lessons = await Promise.all(chosen.map((id) => readLessonAt(id, 'en')));
  const fileOf = (id: string): string => path.resolve(folder, `${id}.json`);
  mkdirSync(folder, { recursive: true });

  const unplayed = lessons.map(({ id }) => id).filter((id) => !existsSync(fileOf(id)));
  const recorder = path.join(import.meta.dirname, 'graph-record-lessons.ts');
  const env = { ...process.env, NODE_COMPILE_CACHE: path.join(sharedCacheFolder, 'modules') }; // as the test files have
  if (unplayed.length > 0)
    await once(spawn(process.execPath, [recorder, folder, ...unplayed], { stdio: 'inherit', env }), 'exit');

  const { core } = readCourse('en');
  for (const lesson of lessons)
    await steps.step(lesson.id, async () => {
      assert.ok(existsSync(fileOf(lesson.id)), 'its play has failed');
      const snapshots = JSON.parse(readFileSync(fileOf(lesson.id), 'utf8'));
      const sizes: readonly WindowSize[] = core.includes(lesson.id) ? ['1366×650', '1280×585'] : ['1366×650'];
      const findings: string[] = [];
      for (const size of sizes)
        for (const language of ['ko', 'en'] as const)
          findings.push(...(await findHiddenInGraph(browser, lesson, snapshots, language, size)));
      assert.ok(findings.length === 0, findings.join('\n'));
    });
}
