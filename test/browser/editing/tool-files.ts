import assert from 'node:assert/strict';
import { openFile, runCommand } from '../../../scripts/browser.ts';
import { typeText } from '../../support/window/typist.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

const compose = `services:
  web:
    image: nginx
    ports:
      - 8080:80
    depends_on:
      db:
        condition: service_started
  db:
    image: redis
    volumes:
      - data:/data
`;
const kustomization = `namePrefix: dev-
resources:
  - web.yaml
patches:
  - path: scale.yaml
images:
  - name: nginx
    newTag: alpine
`;
const header = 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n';
export const toolFiles = {
  'typed-shop/compose.yaml': '',
  'typed-shop/kustomization.yaml': '',
  'typed-shop/web.yaml': `${header}  template:\n    spec:\n      containers: [{name: web, image: nginx}]\n`,
  'typed-shop/scale.yaml': `${header}  replicas: 3`,
};

/** Types a Compose file and a kustomization key by key. */
export async function typeToolFiles({ page, step, read }: UserWindow): Promise<void> {
  const { keyboard } = page;
  const { picture, lens } = partsOf(page);
  const line = (text: string) => page.locator('.view-line', { hasText: text }).first();
  const squiggle = page.locator('.squiggly-error').first();
  const typeFile = async (name: string, text: string) => {
    await openFile(page, name);
    // The first suggestion shows that the language server runs.
    const suggestion = page.locator('.suggest-widget.visible .codicon-symbol-property').first();
    for (let tries = 0; tries < 30 && !(await suggestion.isVisible()); tries++) {
      for (const key of ['Escape', 'Control+Space']) await keyboard.press(key);
      await suggestion.waitFor({ timeout: 2000 }).catch(() => undefined);
    }
    await suggestion.waitFor();
    await keyboard.press('Escape');
    const { accepted } = await typeText(page, text, 'Enter', text.slice(0, text.indexOf(':')));
    assert.ok(accepted > 0, 'no suggestion came while typing');
    await keyboard.press('ControlOrMeta+S');
    await page.locator('.tab.active.dirty').waitFor({ state: 'detached' });
    assert.equal(read(`typed-shop/${name}`), text);
  };
  await step('Enter indents and completes a Compose file', () => typeFile('compose.yaml', compose));
  await step('the error of Compose stands on its line until it is fixed', async () => {
    await squiggle.waitFor();
    await keyboard.press('F8');
    await page.locator('.marker-widget', { hasText: 'undefined volume data' }).waitFor();
    await picture('tool-files-compose');
    for (const key of ['Escape', 'End', 'ArrowRight']) await keyboard.press(key);
    await typeText(page, 'volumes:\n  data:', 'fast');
    await keyboard.press('ControlOrMeta+S');
    await squiggle.waitFor({ state: 'detached' });
  });
  await step('Enter indents and completes a kustomization', () => typeFile('kustomization.yaml', kustomization));
  await step('its output is shown beside it', async () => {
    await runCommand(page, 'Drydock: Show Rendered Manifest');
    for (const text of ['name: dev-web', 'replicas: 3', 'image: nginx:alpine']) await line(text).waitFor();
    assert.equal(await squiggle.count(), 0);
  });
  await step('a patch names its target, whose output follows unsaved edits', async () => {
    await openFile(page, 'scale.yaml');
    await lens('typed-shop').waitFor();
    await line('replicas: 3').click();
    for (const key of ['End', '7', 'Escape']) await keyboard.press(key);
    await page.locator('[data-uri*="rendered"] .view-line', { hasText: 'replicas: 37' }).waitFor();
    await picture('tool-files-patch');
    await openFile(page, 'kustomization.yaml');
  });
  await step('a missing file is an error, and the last output stays', async () => {
    await line('- web.yaml').click();
    for (const key of ['End', 'x', 'Escape', 'ArrowDown']) await keyboard.press(key);
    await squiggle.waitFor();
    for (const text of ['렌더링할 수 없습니다', 'name: dev-web']) await line(text).waitFor();
    await keyboard.press('F8');
    await page.locator('.marker-widget', { hasText: '파일이나 폴더가 없습니다' }).waitFor();
    await picture('tool-files-kustomization');
  });
}
