import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { runCommand } from '../../../scripts/browser.ts';
import { storageName } from '../../../src/editor/web/page/page-commands.ts';
import { startOwnChromium } from '../../support/site/own-chromium.ts';
import { appendLine, runInTerminal, saveFile, type Site } from '../../support/site/site-tab.ts';
import { outputOf, visitWithTerminal } from '../../support/site/site-terminal.ts';
import type { TraceRecorder } from '../../support/window/trace-recorder.ts';
import type { Step } from '../../support/window/walk.ts';

/** One way in which a learner writes. */
interface Kind {
  readonly name: string;
  /** Writes the numbers one by one. Calls `beforeLast` before the last, and resolves at its acknowledgement. */
  write(page: Page, numbers: readonly number[], beforeLast: () => Promise<unknown>): Promise<void>;
  /** A command that prints `kept-N` for each stored number. */
  readonly list: string;
}

const writesPerKill = 10;
const slowDiskMs = 5000;

/** Blocks the site's database for a while. So an acknowledgement that does not wait for it is followed by a loss. */
const slowDisk = `new Promise((resolve, reject) => {
  const opening = indexedDB.open('${storageName}');
  opening.onerror = reject;
  opening.onsuccess = () => {
    const records = opening.result.transaction('records', 'readwrite').objectStore('records');
    let endMs;
    const hold = () => {
      endMs ??= Date.now() + ${slowDiskMs};
      resolve();
      if (Date.now() < endMs) records.get('').onsuccess = hold;
    };
    records.get('').onsuccess = hold;
  };
})`;

const kinds: readonly Kind[] = [
  {
    name: 'kubectl',
    list: 'kubectl get configmaps -o name',
    async write(page, numbers, beforeLast) {
      const [earlier, last] = [numbers.slice(0, -1).join(' '), numbers.at(-1)];
      await runToPrompt(page, `for n in ${earlier}; do kubectl create configmap kept-$n; done`);
      await beforeLast();
      // No prompt may follow, because that would wait for the storage too.
      await runInTerminal(page, `kubectl create configmap kept-${last}; read line`, `kept-${last} created`);
    },
  },
  {
    name: 'the shell',
    list: 'cat shell.txt',
    async write(page, numbers, beforeLast) {
      for (const number of numbers) {
        if (number === numbers.at(-1)) await beforeLast();
        await runToPrompt(page, `echo kept-${number} >> shell.txt`);
      }
    },
  },
  {
    name: 'the editor',
    list: 'cat kubia-rc.yaml',
    async write(page, numbers, beforeLast) {
      for (const number of numbers) {
        await appendLine(page, `# kept-${number}`);
        if (number === numbers.at(-1)) await beforeLast();
        await saveFile(page);
      }
    },
  },
];

/** 30 of 30 acknowledged writes of kubectl, the shell and the editor must survive a killed browser. */
export async function killAfterWrites(site: Site, profile: string, step: Step, recorder: TraceRecorder): Promise<void> {
  const written: number[] = [];
  for (const last of [...kinds, undefined]) {
    const chromium = await startOwnChromium(profile);
    const { page } = await chromium.attach();
    recorder.watch(page.context());
    await step(`the site starts with ${written.length} writes of each kind`, async () => {
      await visitWithTerminal(page, site.url);
      await dropRestoredText(page);
      for (const { name, list } of kinds) {
        const found = await outputOf(page, `${list} 2>&1 | grep -o 'kept-[0-9]*' | cut -d- -f2 | sort -n`);
        assert.deepEqual({ name, found }, { name, found: written.join(' ') });
      }
    });
    if (last === undefined) return chromium.kill();

    await step(`the browser is killed right after a write of ${last.name}`, async () => {
      const numbers = Array.from({ length: writesPerKill }, (_, index) => written.length + index + 1);
      for (const kind of kinds.filter((other) => other !== last)) {
        await kind.write(page, numbers, async () => {});
        if (kind.name === 'kubectl') await runInTerminal(page, '', /created.*work \$/); // ends `read`
      }
      await last.write(page, numbers, () => page.evaluate(slowDisk));
      await chromium.kill();
      written.push(...numbers);
    });
  }
}

/** VS Code deletes its backup of a saved text a moment late, so after a kill it may restore the text as unsaved. */
async function dropRestoredText(page: Page): Promise<void> {
  await page.locator('.editor-instance .view-line', { hasText: /\S/ }).first().waitFor();
  const unsaved = page.locator('.tab.dirty');
  if ((await unsaved.count()) === 0) return;
  await runCommand(page, 'File: Revert File');
  await unsaved.waitFor({ state: 'detached' });
}

let commandCount = 0;

function runToPrompt(page: Page, command: string): Promise<void> {
  const mark = `ended${++commandCount}`;
  return runInTerminal(page, `clear; ${command}; echo ${mark}"".`, new RegExp(`${mark}\\..*work \\$`));
}
