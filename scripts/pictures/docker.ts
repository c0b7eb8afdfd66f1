import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { terminalOf } from '../../test/support/window/terminal-parts.ts';
import { runCommand, webviewWith } from '../browser.ts';

const files: Readonly<Record<string, string>> = {
  Dockerfile: 'FROM nginx\nWORKDIR /usr/share/nginx/html\nCOPY style.css .\nCOPY index.html .\n',
  'style.css': 'body { margin: 0 }\n',
  'index.html': 'v1\n',
};

const commands: readonly string[] = [
  'docker build -t me/site:v1 .',
  'echo any | docker login -u me --password-stdin',
  'docker push me/site:v1',
  'kubectl run site --image=me/site:v1',
  'docker run -d --name old -p 4100:80 me/site:v1',
  'docker exec old touch /memo.txt',
  'echo v2 > index.html',
  'docker build -t me/site:v2 .',
  'docker run -d --name new -p 4200:80 me/site:v2',
];

/** Takes a screenshot of the tab *Docker*, after two builds of which the first runs in a pod. */
export async function captureDocker(page: Page, workspace: string): Promise<Buffer> {
  for (const [name, content] of Object.entries(files)) writeFileSync(path.join(workspace, name), content);
  await runCommand(page, 'Drydock: Open Drydock Terminal');
  const terminal = terminalOf(page);
  await terminal.prompt();
  await terminal.enter(commands.join(' && '));
  await runCommand(page, 'Drydock: Open Graph');
  const graph = await webviewWith(page, '.uses-docker');
  await graph.locator('[data-view=docker]').click();
  await graph.locator('.dk-port:not(.dk-closed)', { hasText: '4200' }).waitFor();
  await graph.locator('.dk-node:not(.dk-warning)').waitFor();

  await runCommand(page, 'Notifications: Clear All Notifications');
  await runCommand(page, 'View: Toggle Panel Visibility');
  await runCommand(page, 'View: Join All Editor Groups');
  await runCommand(page, 'View: Toggle Primary Side Bar Visibility');
  await page.setViewportSize({ width: 1040, height: 490 });
  await page.mouse.move(0, 0); // no hover in the picture
  await graph.locator('.dk-wide.dk-has-ports').waitFor();
  return graph.locator('html').screenshot();
}
