import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { root } from '../../scripts/root.ts';
import { inWindow } from './typing-window.ts';
import { typeText } from '../support/window/typist.ts';
import { it } from '../support/window/fixture.ts';
import { habits, typeApp, applyApp, checkStall } from './typing-steps.ts';

/** The same app in English, and then the manifest of each lesson's summary. SEED shifts the habits. */
it('the summaries’ manifests come out as typed', ({ walk }) =>
  inWindow(walk, { language: 'en' }, async (window) => {
    await typeApp(walk, window, habits.toReversed());
    await applyApp(walk, window, 'Apply all (4)');
    if (process.platform !== 'win32') await checkStall(walk, window);
    const summaries = globSync('lessons/*/summary.yaml', { cwd: root })
      .sort()
      .map((file) => ({ file, text: parse(readFileSync(path.join(root, file), 'utf8')).file?.content ?? '' }))
      .filter(({ text }) => /^apiVersion:/m.test(text));
    assert.ok(summaries.length > 0);
    for (const [index, { file, text }] of summaries.entries()) {
      const habit = habits[(index + Number(process.env['SEED'] ?? 0)) % habits.length] ?? 'fast';
      await walk.step(`the manifest of ${file} comes out as typed (${habit})`, async () => {
        await window.clear();
        await typeText(window.page, text, habit);
        assert.equal(await window.saved(), text);
      });
    }
  }));
