// @module-tag hours
// @module-tag fixed-ports
import assert from 'node:assert/strict';
import { copyFileSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeWelcome, openFile, runCommand } from '../../scripts/browser.ts';
import { ensureCodeServer } from '../../scripts/code-server.ts';
import { withLongerWaits } from '../../scripts/wait-limits.ts';
import { missingNeed, startWine, type Wine } from '../long/wine/wine.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { agree, takeLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, screens, startVsCode, type Walk } from '../support/window/walk.ts';
import { takeFirstMinute } from './first-minute.ts';

const wineSlowness = 5;
const manifestName = '웹 앱.yaml';
const manifest = `apiVersion: v1
kind: ConfigMap
metadata:
  name: page
data:
  index.html: |
    안녕
    Windows
---
apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: web
      image: nginx:1.27
      volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]
  volumes: [{ name: page, configMap: { name: page } }]
`;

/** The extension on Windows' Node.js, under a Korean user name with a space. See test/long/wine/README.md. */
it('the extension works on Windows’ Node.js', async ({ walk, skip }) => {
  const missing = missingNeed();
  skip(missing !== undefined, `wine needs ${missing}`);
  const server = await ensureCodeServer(console.error);

  // A lab outlives its window, so each part gets a Wine of its own.
  for (const part of [learnInKorean, takeFirstMinute]) {
    const wine = await startWine(path.join(walk.scratch, part.name), server);
    const vsix = path.join(wine.home, 'drydock.vsix');
    const inWine: Walk = { ...walk, vsix, scratch: wine.home, codeServer: wine.codeServer };
    try {
      copyFileSync(walk.vsix, vsix);
      await withLongerWaits(wineSlowness, () => part(inWine, wine));
    } finally {
      await wine.stop();
      for (const log of globSync('*.log', { cwd: wine.home }))
        copyFileSync(path.join(wine.home, log), path.join(screens, `wine-${log}`));
    }
  }
});

async function learnInKorean(walk: Walk, { secondDrive }: Wine): Promise<void> {
  const { step } = walk;
  const workspace = path.join(secondDrive, '수업');
  mkdirSync(workspace);
  writeFileSync(path.join(workspace, manifestName), manifest.replaceAll('\n', '\r\n'));
  const settings = { 'drydock.language': 'ko', 'drydock.lessonButtons': 'all' };
  const code = await startVsCode(walk, 'korean', { settings });
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await step('Apply runs a file with CRLF from a second drive, and kubectl.exe agrees', () => applyFile(page));
  await step('Git Bash’s path and cmd’s variable get lines that work', () => followHints(page));
  await step('the lesson about building an image can be taken', async () => {
    await runCommand(page, 'Drydock: Open Graph');
    await takeLesson(page, code.lab, 'docker-build', 'ko', [], async (stepId, panel) => {
      if (stepId !== 'again') return;
      await step('Retry this step restores a file and a container, and saves the learner’s file', () =>
        retryStep(panel, path.join(code.lab, '..', 'lessons', 'docker-build')),
      );
    });
  });
  await code.stop();
}

async function applyFile(page: Page): Promise<void> {
  const { lens, picture } = partsOf(page);
  const terminal = terminalOf(page);
  await closeWelcome(page);
  await openFile(page, manifestName);
  await page.locator('.statusbar-item', { hasText: 'CRLF' }).waitFor();
  await lens(t('Apply all ({0})', 2)).click();
  await page.locator('.statusbar-item', { hasText: '파드 1개' }).waitFor();

  await runCommand(page, 'Drydock: Open Drydock Terminal');
  await terminal.prompt();
  await terminal.enter(
    'kubectl.exe wait pod/web --for=condition=Ready --timeout=5m; kubectl.exe get cm page -o jsonpath={.data}',
  );
  await terminal.shows('{"index.html":"안녕\\nWindows\\n"}');
  await picture('wine-applied');
}

async function followHints(page: Page): Promise<void> {
  const terminal = terminalOf(page);
  const follow = async (typed: string, meant: string, output: string): Promise<void> => {
    await terminal.enter(typed);
    await terminal.shows(meant);
    await terminal.enter(meant);
    await terminal.shows(output);
  };
  await follow(
    `kubectl get -f "/d/수업/${manifestName}" -o name`,
    `kubectl get -f "/workspaces/수업/${manifestName}" -o name`,
    'configmap/page\npod/web',
  );
  await follow(
    'docker run -q --rm -v %cd%:/app busybox ls /app',
    'docker run -q --rm -v $PWD:/app busybox ls /app',
    `\n${manifestName}`,
  );
  await partsOf(page).picture('wine-hints');
}

/** Loses the container and its source, and retries the step that rebuilds the image. */
async function retryStep(panel: Frame, lessonFolder: string): Promise<void> {
  const page = panel.page();
  const terminal = terminalOf(page);
  await terminal.prompt();
  await terminal.enter('clear; docker rm -f kubia-container && echo my words > files/app.js && echo wrecked-$?');
  await terminal.shows('wrecked-0');

  await panel.locator('[data-focus=retry]').click();
  await agree(page);
  await panel.locator('.replay').waitFor();
  await panel.locator('.replayed').waitFor();

  await terminal.prompt();
  await terminal.enter('until curl.exe -s localhost:4100; do sleep 1; done');
  await terminal.shows(/Ahoy [0-9a-f]{12}/);
  await terminal.prompt();
  await partsOf(page).picture('wine-retried');
  assert.match(readFileSync(path.join(lessonFolder, 'files', 'app.js'), 'utf8'), /Ahoy v2/);
  assert.equal(readFileSync(path.join(lessonFolder, 'drydock-backup', '1', 'files', 'app.js'), 'utf8'), 'my words\n');
}
