import { globSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import type { Page } from 'playwright-core';
import { namedDesktopCode } from '../../../scripts/desktop-code.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { parseProgress } from '../../../src/editor/lessons/index.ts';

/** The key of Drydock's global and workspace state. */
export const drydockKey = 'drydock.drydock';

/** Waits until VS Code has stored a value that `holds` accepts, globally or for a workspace. It survives a reload. */
export function untilStored(page: Page, lab: string, key: string, holds: (value: string) => boolean): Promise<void> {
  return until(
    () => `VS Code has not stored ${key} with ${holds}`,
    async () => (namedDesktopCode ? readOnDesktop(lab, key) : await readInBrowser(page, key)).some(holds),
    100,
  );
}

/** Waits until a lesson has noted what exists at the start of a step. What is done earlier does not count as new. */
export function untilBaseline(page: Page, lab: string, lessonId: string, stepId: string): Promise<void> {
  return untilStored(page, lab, drydockKey, (state) => {
    const { baseline, doneSteps } = parseProgress(JSON.parse(state)[`lesson.${lessonId}`]);
    return baseline?.stepId === stepId || doneSteps.includes(stepId);
  });
}

function readInBrowser(page: Page, key: string): Promise<string[]> {
  return page.evaluate(`(async () => {
    const resultOf = (request) => new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
    // VS Code stores in an idle callback, and Chromium begins an idle period after a frame.
    await new Promise(requestAnimationFrame);
    const values = [];
    for (const { name } of await indexedDB.databases()) {
      if (!name.startsWith('vscode-web-state-db-')) continue;
      const database = await resultOf(indexedDB.open(name));
      values.push(await resultOf(database.transaction('ItemTable').objectStore('ItemTable').get(${JSON.stringify(key)})));
      database.close();
    }
    return values.filter((value) => value !== undefined);
  })()`);
}

function readOnDesktop(lab: string, key: string): string[] {
  const cwd = path.join(lab, '..', '..', '..');
  return globSync(['globalStorage/state.vscdb', 'workspaceStorage/*/state.vscdb'], { cwd }).flatMap((file) => {
    const database = new DatabaseSync(path.join(cwd, file), { readOnly: true, timeout: 5000 });
    try {
      const rows = database.prepare('SELECT value FROM ItemTable WHERE key = ?').all(key);
      return rows.map(({ value }) => String(value));
    } finally {
      database.close();
    }
  });
}
