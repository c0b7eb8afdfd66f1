import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { openFile, runCommand } from '../../../scripts/browser.ts';
import { root } from '../../../scripts/root.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

const example = path.join(root, 'test', 'tools', 'workflow', 'example');
const release = '.github/workflows/release.yml';

/** The example's workflow, without the project that it builds. */
export const workflowFiles = { [release]: readFileSync(path.join(example, release)) };

/** Clicks the link above a workflow, in Korean. */
export async function runWorkflow(page: Page, file: string): Promise<void> {
  await openFile(page, file);
  await partsOf(page).lens('실습 환경에서 실행').click();
}

/** Runs workflows in a trusted folder: one that succeeds, one with a mistake, and one without an end. */
export async function runWorkflows({ page, step, workspace: folder }: UserWindow): Promise<void> {
  cpSync(example, folder, { recursive: true });
  const write = (name: string, steps: string) =>
    writeFileSync(
      path.join(folder, '.github', 'workflows', name),
      `on: push\njobs:\n  check:\n    runs-on: ubuntu-latest\n    steps:\n${steps}`,
    );
  write(
    'terraform.yml',
    '      - uses: actions/checkout@v5\n      - uses: hashicorp/setup-terraform@v3\n      - run: terraform plan\n',
  );
  write('endless.yml', '      - run: echo $((6 * 7)) begun; sleep 1000\n');
  for (const line of ['init -qb main', 'add .', '-c user.name=Me -c user.email=me@example.com commit -qm First'])
    execFileSync('git', line.split(' '), { cwd: folder });
  const { picture } = partsOf(page);
  const logged = (text: string) => page.locator('.part.panel .xterm-rows', { hasText: text }).waitFor();
  await step('a workflow runs from the line above it, and each step has its log', async () => {
    await runWorkflow(page, 'release.yml');
    await logged('워크플로 Release 성공');
    assert.match(readFileSync(path.join(folder, 'k8s', 'deployment.yaml'), 'utf8'), /ghcr.io\/learner\/shop:/);
    await picture('71-workflow');
    await page.locator('.part.panel .monaco-list-row', { hasText: 'Run npm test' }).first().click();
    await logged('The greeting names the shop.');
    await picture('72-workflow-step');
  });
  await step('what the lab lacks is told on its line', async () => {
    await runWorkflow(page, 'terraform.yml');
    await page.locator('.squiggly-error').first().waitFor();
    await picture('73-workflow-error');
    await runCommand(page, 'View: Toggle Maximized Panel'); // only the lines in sight have elements
    await logged('실습 환경에 있는 액션');
    await runCommand(page, 'View: Toggle Maximized Panel');
  });
  await step('a run can be cancelled', async () => {
    await runWorkflow(page, 'endless.yml');
    await logged('42 begun');
    await page.keyboard.press('ControlOrMeta+;');
    await page.keyboard.press('ControlOrMeta+X');
    await logged('취소됨');
  });
}
