import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { closeWelcome } from '../../scripts/browser.ts';
import { runHere } from '../support/run-here.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean } from '../support/window/korean.ts';
import { chooseInMenu, partsOf, startVsCode } from '../support/window/walk.ts';

/** A user who reads Korean on a small screen first asks for a wrong path. */
it('a user sends load to a Service', async ({ walk }) => {
  const { scratch, step } = walk;
  const folder = path.join(scratch, 'app');
  mkdirSync(folder);
  const code = await startVsCode(walk, 'load', { settings: { 'drydock.language': 'ko' } });
  const page = await code.open(folder);
  await page.setViewportSize({ width: 1366, height: 650 });
  const { picture, row, toast } = partsOf(page);
  const run = async (line: string): Promise<string> => {
    const env = { KUBECONFIG: path.join(code.lab, 'kubeconfig') };
    const { exitCode, output } = await runHere(line.split(' '), { cwd: folder, env });
    expect(exitCode, output).toBe(0);
    return output;
  };
  const answer = async (prompt: string, text: string) => {
    await page.locator('.quick-input-message', { hasText: inKorean(prompt) }).waitFor();
    await page.keyboard.type(text);
    await picture('load-0-question');
    await page.keyboard.press('Enter');
  };
  const startLoad = async (target: string, rate: string) => {
    await chooseInMenu(page, row('shop-service'), 'Start or Stop Load');
    await answer('The path to request', target);
    await answer('Requests per second', rate);
  };
  const counter = page.locator('.statusbar-item', { hasText: 'shop-service:' });

  await step('a 404 is counted and explained, and the warning stops the load', async () => {
    await closeWelcome(page);
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await row('node-3').waitFor();
    await run('kubectl run shop --image=nginx');
    await run('kubectl expose pod shop --name=shop-service --port=80');
    await run('kubectl wait pod/shop --for=condition=Ready');
    await row(inKorean('Nodes')).click();
    await row('Services').click();
    await startLoad('/none', '20');
    await counter.filter({ hasText: /성공 0, 실패 \d\d/ }).waitFor();
    await picture('load-1-failing');
    await toast(inKorean('HTTP 404, there is nothing at this path'))
      .getByRole('button', { name: inKorean('Stop') })
      .click();
    await counter.waitFor({ state: 'detached' });
  });
  await step('the defaults succeed, and a click on the counter stops the load', async () => {
    await startLoad('', '');
    await counter.filter({ hasText: /성공 \d{3,}, 실패 0/ }).waitFor();
    await counter.hover();
    await page.locator('.monaco-hover', { hasText: 'http://shop-service/' }).waitFor();
    await picture('load-2-succeeding');
    await counter.click();
    await counter.waitFor({ state: 'detached' });
    expect(await run('kubectl get pods -o name')).toBe('pod/shop\n');
  });
});
