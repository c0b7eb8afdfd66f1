import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { reloadWindow, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { agree, openLesson, pressNext } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** The panel names what was deleted or ruined, and its buttons bring it back. */
export async function repairDamage({ page, step, lab }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  let panel = await openLesson(page, (await readLessonAt('manifest', 'ko')).title);
  const read = (folder = '') => readFileSync(path.join(lab, '../lessons/manifest', folder, 'files/web.yaml'), 'utf8');
  const says = (hasText: string) => panel.locator('.damage', { hasText }).waitFor();
  const run = async (line: string) => {
    await terminal.prompt();
    await terminal.enter(line);
  };
  const replayBy = async (button: string) => {
    await panel.locator(button).click();
    await agree(page);
    await panel.locator('.replay').waitFor();
    await panel.locator('.checklist .missing').first().waitFor();
  };

  await step('Restore this file keeps the work of earlier steps, and backs up unsaved text', async () => {
    await replayBy('.bar button >> nth=2');
    await run(
      `sed -i '1s,$,apps/v1,;2s/$/Deployment/;4s/$/bakery/;6s/$/2/' files/web.yaml; kubectl apply -f files/web.yaml`,
    );
    await panel.locator('.bar .done[aria-current]').waitFor();
    await pressNext(panel);
    await panel.locator('main .reading').waitFor();
    await pressNext(panel);
    await panel.locator('.checklist .missing').first().waitFor();
    const before = read();
    await run('echo oops > files/web.yaml');
    await says('files/web.yaml 파일의 내용이 대부분 사라졌습니다.');
    await panel.locator('main .task .link', { hasText: 'replicas' }).first().click();
    await page.locator('.monaco-editor.focused[data-uri$="/web.yaml"]', { hasText: 'oops' }).waitFor();
    await page.keyboard.type('# unsaved ');
    await picture('damage-file');
    await panel.locator('[data-focus=damage-restoreFile]').click();
    await page.locator('.monaco-editor[data-uri$="/web.yaml"]', { hasText: 'bakery' }).waitFor();
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
    await picture('damage-restored');
    assert.equal(read(), before);
    assert.equal(read('drydock-backup/1'), 'oops\n');
    assert.match(read('drydock-backup/2'), /# unsaved/);
  });
  await step('Retry this step brings a namespace back, with the learner’s name', async () => {
    await run('kubectl delete namespace manifest');
    await says('네임스페이스 manifest가 삭제되었습니다.');
    await replayBy('[data-focus=damage-retry]');
    assert.match(read(), /name: bakery/);
    assert.equal(await panel.locator('.damage').count(), 0);
  });
  await step('a deleted Service replaces the advice about its port, also after a reload', async () => {
    panel = await openLesson(page, (await readLessonAt('ingress', 'ko')).title);
    await replayBy('.bar button >> nth=5');
    await run('kubectl delete service api');
    await says('서비스 api가 삭제되었습니다.');
    await picture('damage-service');
    assert.equal(await panel.locator('.advice').count(), 1);
    assert.equal(await panel.locator('.replayed').count(), 0);
    await reloadWindow(page);
    panel = await webviewWith(page, '.damage');
    await says('서비스 api가 삭제되었습니다.');
    await picture('damage-reloaded');
  });
}
