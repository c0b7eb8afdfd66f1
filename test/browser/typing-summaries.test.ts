import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { root } from '../../scripts/root.ts';
import { sampleOf, seed } from '../long/sample.ts';
import { inWindow } from './typing-window.ts';
import { typeText } from '../support/window/typist.ts';
import { it } from '../support/window/fixture.ts';
import { habits, typeApp, checkStall } from './typing-steps.ts';

const summariesMax = 4;

/** The same app in English, with other habits, and then the manifests of a sample of the lessons' summaries. SEED shifts the habits. */
it('the summaries’ manifests come out as typed', ({ walk }) =>
  inWindow(walk, { language: 'en' }, async (window) => {
    await typeApp(walk, window, habits.toReversed());
    if (process.platform !== 'win32') await checkStall(walk, window);
    const summaries = globSync('lessons/*/summary.yaml', { cwd: root })
      .sort()
      .map((file) => ({ file, text: parse(readFileSync(path.join(root, file), 'utf8')).file?.content ?? '' }))
      .filter(({ text }) => /^apiVersion:/m.test(text));
    assert.ok(summaries.length > 0);
    for (const [index, { file, text }] of sampleOf('summaries', summaries, summariesMax).entries()) {
      const habit = habits[(index + seed) % habits.length] ?? 'fast';
      await walk.step(`the manifest of ${file} comes out as typed (${habit})`, async () => {
        await window.clear();
        await typeText(window.page, text, habit);
        assert.equal(await window.saved(), text);
      });
    }
  }));
