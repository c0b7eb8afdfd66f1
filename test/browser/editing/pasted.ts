import { openFile, runCommand } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { applyInExplorer, partsOf } from '../../support/window/walk.ts';
import { listFixesOfNextProblem } from './quick-fixes.ts';

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: blog
spec:
  replicas: 2
  selector:
    matchLabels:
      app: "blog"
  template:
    metadata:
      labels:
        app: "blog"
    spec:
      containers:
      - name: web
        image: "nginx:1.25"
        ports:
        - containerPort: 80
`;
/** As a blog shows it. */
const pasted = deployment.replaceAll(' ', '\u00a0').replace(/"(.*)"/g, '“$1”');

export const pastedFiles = {
  'blog.yaml': '',
  'mixed/words.yaml':
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: words\ndata:\n  word: 한글\n---\nname: forgotten\n',
  'mixed/service.yaml.txt': '',
};

/** A beginner pastes a manifest from a blog, and saves another as Windows' Notepad does. */
export async function pasteFromBlog({ page, step }: UserWindow): Promise<void> {
  const { picture, lens } = partsOf(page);
  const fixAll = t('Fix all problems');
  await step('a pasted Deployment has Fix all above it, and in the light bulb', async () => {
    await openFile(page, 'blog.yaml');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(pasted)})`);
    await page.locator('.view-lines').first().click();
    await page.keyboard.press('ControlOrMeta+V');
    await lens(fixAll).waitFor();
    await picture('pasted-1-problems');
    await listFixesOfNextProblem(page);
    await page.locator('.action-widget .monaco-list-row', { hasText: fixAll }).waitFor();
    await picture('pasted-2-light-bulb');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
  });
  await step('an Apply that comes too early offers Fix all too', async () => {
    await runCommand(page, 'Drydock: Apply to Cluster');
    await page.locator('.notification-toast .monaco-button', { hasText: fixAll }).waitFor();
    await partsOf(page)
      .toast(t('{0}, line {1}', 'blog.yaml', 1))
      .waitFor();
    await picture('pasted-3-refused');
    await runCommand(page, 'Notifications: Clear All Notifications');
  });
  await step('it is running after one Fix all and one Apply', async () => {
    await lens(fixAll).click();
    await lens(fixAll).waitFor({ state: 'detached' });
    await lens(new RegExp(`^${t('Apply')}$`)).click();
    await lens(t('{0}/{1} ready', 2, 2)).waitFor();
    await picture('pasted-4-running');
  });
  await step('Apply of a folder names the document and the file that it skips', async () => {
    await applyInExplorer(page, 'mixed');
    const place = t('{0}, line {1}', 'mixed/words.yaml', 8);
    const dialog = page.locator('.monaco-dialog-box', { hasText: place }).filter({ hasText: 'service.yaml.txt' });
    await dialog.waitFor();
    await picture('pasted-5-skipped');
    await dialog.locator('.monaco-button', { hasText: t('Show the Problem') }).click();
    await page.locator('.tab.active', { hasText: 'service.yaml.txt' }).waitFor();
  });
}
