import assert from 'node:assert/strict';
import { expect } from 'vitest';
import { runCommand } from '../../../scripts/browser.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';

/** A learner gets the text for a bug report, beside a running lab. */
export async function reportBug({ page, step, scratch }: UserWindow): Promise<void> {
  const { picture, toast } = partsOf(page);
  await step('Check This Computer shows its report, and copies it', async () => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.locator('.statusbar-item', { hasText: /노드 3/ }).waitFor();
    await runCommand(page, 'Drydock: Check This Computer');
    const report = page.locator('.monaco-editor[data-uri*="drydock-doctor"]');
    await report.locator('.view-line').first().waitFor();
    await page.keyboard.press('ControlOrMeta+End');
    await page.locator('.view-line', { hasText: '실패한 검사가 없습니다.' }).waitFor();
    const widthOf = async (selector: string) => (await report.locator(selector).first().boundingBox())?.width ?? NaN;
    assert.ok((await widthOf('.view-lines')) <= (await widthOf('.overflow-guard')), 'long lines are wrapped');
    await picture('90-check-computer');
    await toast('버그 리포트').locator('.monaco-button', { hasText: '복사' }).click();
    const readClipboard = () => page.evaluate<string>('navigator.clipboard.readText()');
    await expect.poll(readClipboard, { timeout: waitMsMax }).not.toBe('');
    const copied = await readClipboard();
    assert.match(copied, /^.+ [\d.]+, (web|desktop), 신뢰하는 폴더\nDrydock [\s\S]*\[정상\] 터미널/);
    assert.ok(!copied.includes(scratch), copied);
  });
  await step('Show Log has the start of the cluster', async () => {
    await runCommand(page, 'Drydock: Show Log');
    await page.locator('.view-line', { hasText: /the\scluster\sanswers/ }).waitFor();
    await picture('91-show-log');
  });
}
