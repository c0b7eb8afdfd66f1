import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { openFile, runCommand, systemKeys } from '../../scripts/browser.ts';
import { lockHolder } from '../../src/platform/real/index.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { type Habit, typeText } from '../support/window/typist.ts';
import { partsOf, type Walk } from '../support/window/walk.ts';
import type { Window } from './typing-window.ts';

export const habits: readonly Habit[] = ['pausing', 'Enter', 'fast', 'Tab'];
/** A Service, an Ingress, a Deployment and a ConfigMap. */
const app = readFileSync(path.join(import.meta.dirname, 'testdata', 'typed-app.yaml'), 'utf8');

/** Types the app into the empty file, each manifest with the next habit. A manifest without one is pasted. */
export async function typeApp(
  { step }: Walk,
  { page, saved, lineEnd }: Window,
  order: readonly (Habit | undefined)[],
): Promise<void> {
  let typed = '';
  for (const [index, manifest] of app.split(/^(?=---)/m).entries()) {
    const habit = order[index];
    typed += manifest.replaceAll('\n', lineEnd);
    if (habit === undefined) {
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
      await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(manifest)})`);
      await page.keyboard.press('ControlOrMeta+V');
      assert.equal(await saved(), typed);
      continue;
    }
    await step(`the ${/kind: (\w+)/.exec(manifest)?.[1]} comes out as typed (${habit})`, async () => {
      const { accepted } = await typeText(page, manifest, habit);
      assert.equal(await saved(), typed);
      assert.equal(accepted > 0, habit === 'Enter' || habit === 'Tab');
    });
  }
}

/** Clicks the link `applyAll`, and waits for the app's answer. */
export async function applyApp({ step }: Walk, { page, name }: Window, applyAll: string): Promise<void> {
  const { lens, picture } = partsOf(page);
  await step('one click applies the four manifests, and the app answers', async () => {
    await lens(applyAll).click();
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    const terminal = terminalOf(page);
    await terminal.prompt();
    const port = "$(kubectl get ingress web -o 'jsonpath={.status..port}' | cut -d ' ' -f 1)";
    await terminal.enter(`until p=${port} && [ "$p" ] && curl -sf web.localhost:$p; do sleep 1; done`);
    await terminal.shows('typed by hand');
    await picture(`typing-applied-${name}`);
    await runCommand(page, 'View: Toggle Panel Visibility');
  });
}

/** What Enter does beside a list of suggestions. It ends in another file. */
export async function checkKeys({ step }: Walk, { page, saved, clear }: Window) {
  const { keyboard } = page;
  const suggestion = (hasText: string) => page.locator('.suggest-widget.visible .monaco-list-row', { hasText }).first();
  const typeUntil = async (keys: string, suggested: string) => {
    await keyboard.type(keys);
    // After fast keys, VS Code does not always open the list by itself.
    for (const key of ['Escape', 'Control+Space']) await keyboard.press(key);
    await suggestion(suggested).waitFor();
  };
  const enterBeside = async (keys: string, suggested: string) => {
    await typeUntil(keys, suggested);
    await keyboard.press('Enter', { delay: 100 });
  };
  await step('Enter keeps a finished word, completes a fixed value, and takes what the arrows chose', async () => {
    await clear();
    await keyboard.type('# webcache webdb\n');
    await enterBeside('apiVersion: v1', 'apps/v1');
    await enterBeside('kind: Service', 'ServiceAccount');
    await enterBeside('meta', 'metadata');
    await enterBeside('name: web', 'webdb');
    await typeUntil('namespace: we', 'webdb');
    for (const key of ['ArrowUp', 'Enter', 'Enter', 'Backspace']) await keyboard.press(key);
    await enterBeside('spe', 'spec');
    await enterBeside('type: nod', 'NodePort');
    assert.equal(
      (await saved()).replaceAll('\r', ''),
      '# webcache webdb\napiVersion: v1\nkind: Service\nmetadata:\n  name: web\n  namespace: webdb\nspec:\n  type: NodePort',
    );
  });
  await step('half a field is no mistake until the cursor leaves it', async () => {
    const marks = page.locator('.squiggly-error');
    await keyboard.type('\nports: [{port: 80}]\n');
    await marks.first().waitFor({ state: 'detached' });
    for (const key of 'selec') {
      await keyboard.press(key, { delay: 400 });
      assert.equal(await marks.count(), 0);
    }
    await keyboard.press(systemKeys.fileStart);
    await marks.first().waitFor();
  });
  await step('--- goes to the start of its line, and Enter takes a name only while none is typed', async () => {
    await clear();
    const first = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web-db\n';
    const second = 'apiVersion: v1\nkind: Pod\nspec:\n  volumes:\n';
    await typeText(page, first, 'fast');
    await keyboard.type('  ---');
    // The cursor's column would not tell: it is the same after the first three keys.
    await page.locator('.view-line', { hasText: /^---$/ }).waitFor();
    await keyboard.press('Enter');
    await typeText(page, second, 'fast');
    for (const keys of ['\n\n', 'web\n']) {
      await typeText(page, '  - configMap:', 'fast');
      await typeUntil('      name: ', 'web-db');
      await keyboard.type(keys);
      for (let level = 0; level < 3; level++) await keyboard.press('Backspace');
    }
    const volumes = ['web-db', 'web'].map((name) => `  - configMap:\n      name: ${name}\n`).join('');
    assert.equal((await saved()).replaceAll('\r', ''), `${first}---\n${second}${volumes}`);
  });
  await step('other YAML files keep the keys of VS Code', async () => {
    await openFile(page, 'application.yaml');
    await page.locator('.monaco-editor.focused[data-uri$="application.yaml"]').waitFor();
    await keyboard.type('services:\nweb: [', { delay: 200 });
    assert.equal((await saved('application.yaml')).replaceAll('\r', ''), 'services:\nweb: []');
  });
}

/** Stops the extension host with a signal, which Windows does not have. */
export function checkStall({ step }: Walk, { page, saved, clear, lab }: Window) {
  const { keyboard } = page;
  const row = (hasText: string) => page.locator('.suggest-widget.visible .monaco-list-row', { hasText }).first();
  const offerSelector = async () => {
    await clear();
    await typeText(page, 'apiVersion: apps/v1\nkind: Deployment\nspec:\n', 'fast');
    await keyboard.type('  selecto');
    for (const key of ['Escape', 'Control+Space']) await keyboard.press(key);
    await row('selector').waitFor();
  };
  return step('an accepted field opens the list of its content, but not after more is typed', async () => {
    await offerSelector();
    await keyboard.press('Tab');
    await row('matchExpressions').waitFor();
    await offerSelector();
    const host = Number(execFileSync('ps', ['-o', 'ppid=', '-p', String(await lockHolder(lab))], { encoding: 'utf8' }));
    process.kill(host, 'SIGSTOP');
    try {
      await keyboard.press('Tab');
      await keyboard.type('matchLabels: { app: web }\n', { delay: 20 });
    } finally {
      process.kill(host, 'SIGCONT');
    }
    await assert.rejects(row('matchExpressions').waitFor({ timeout: 3000 }));
    await keyboard.press('Enter');
    assert.match(await saved(), /selector:\n {4}matchLabels: \{ app: web \}\s*$/);
  });
}
