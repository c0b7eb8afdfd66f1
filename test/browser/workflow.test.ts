import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, openFile } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, setTheme, startVsCode } from '../support/window/walk.ts';

/** A user who reads Korean runs a workflow: before and after trusting its folder, with a mistake, and without an end. */
it('a user runs a workflow', async ({ walk }) => {
  const { scratch, step } = walk;
  const folder = path.join(scratch, 'shop');
  cpSync(path.join(root, 'test', 'tools', 'workflow', 'example'), folder, { recursive: true });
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
  const code = await startVsCode(walk, 'workflow', {
    settings: { 'drydock.language': 'ko', 'security.workspace.trust.startupPrompt': 'always' },
    asksForTrust: true,
  });
  const page = await code.open(folder);
  const { picture, lens } = partsOf(page);
  const run = async (file: string) => {
    await openFile(page, file);
    await lens('실습 환경에서 실행').click();
  };
  const logged = (text: string) => page.locator('.part.panel .xterm-rows', { hasText: text }).waitFor();
  await step('in a folder that is not trusted, a workflow is refused with a button', async () => {
    await page.locator('.monaco-button', { hasText: /^No, / }).first().click();
    await closeWelcome(page);
    await run('release.yml');
    const button = page.locator('.notification-toast .monaco-button', { hasText: '이 폴더 신뢰' });
    await button.waitFor();
    await picture('70-workflow-untrusted');
    await button.click();
    await page
      .locator('.workspace-trust-editor .monaco-button', { hasText: /^Trust$/ })
      .first()
      .click();
    await page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor({ state: 'detached' });
  });
  await step('a workflow runs from the line above it, and each step has its log', async () => {
    await run('release.yml');
    await logged('워크플로 Release 성공');
    assert.match(readFileSync(path.join(folder, 'k8s', 'deployment.yaml'), 'utf8'), /ghcr.io\/learner\/shop:/);
    await picture('71-workflow');
    await page.locator('.part.panel .monaco-list-row', { hasText: 'Run npm test' }).first().click();
    await logged('The greeting names the shop.');
    await picture('72-workflow-step');
  });
  await step('what the lab lacks is told on its line', async () => {
    await run('terraform.yml');
    await page.locator('.squiggly-error').first().waitFor();
    await logged('실습 환경에 있는 액션');
    for (const [theme, name] of [
      ['Dark High Contrast', 'high-contrast'],
      ['Light Modern', 'light'],
    ] as const) {
      await setTheme(page, theme);
      await picture(`73-workflow-error-${name}`);
    }
  });
  await step('a run can be cancelled', async () => {
    await run('endless.yml');
    await logged('42 begun');
    await page.keyboard.press('ControlOrMeta+;');
    await page.keyboard.press('ControlOrMeta+X');
    await logged('취소됨');
  });
});
