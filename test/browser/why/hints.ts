import assert from 'node:assert/strict';
import { closeAllEditors, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { copyReport, revealInReport } from '../../support/window/copy-report.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { goOn, openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { applyInExplorer, partsOf } from '../../support/window/walk.ts';

export const mistakenFiles = {
  'web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: guestbook-web
          env: [{ name: COLOUR, value: turquoise }, { name: LICENCE, value: Mango01tree }, { name: DB_PASSWORD, value: quokka }]
`,
  'ingress.yaml': `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: site }
spec:
  rules:
    - http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: web
                port: 8080
`,
};

/** A learner's mistakes get help in Korean and at the field, and then the learner asks a person. */
export async function getHints({ page, step }: UserWindow): Promise<void> {
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const untilAtLine = (line: number) => page.locator('.statusbar-item', { hasText: `Ln ${line},` }).waitFor();
  await step('a refused Apply says its cause, and leads to the field and its Quick Fix', async () => {
    await applyInExplorer(page, 'ingress.yaml');
    await toast('number: 8080').waitFor();
    await toast('number: 8080').hover();
    await picture('hints-refused');
    await toast('number: 8080').getByText(t('Open {0}', 'ingress.yaml')).click();
    await untilAtLine(13);
    await partsOf(page).lens(t('Fix all problems')).waitFor();
    for (const key of ['ControlOrMeta+K', 'ControlOrMeta+I']) await page.keyboard.press(key);
    await page
      .locator('.monaco-hover')
      .getByText(/^Quick Fix/)
      .first()
      .waitFor();
    await picture('hints-hover');
    assert.equal(await page.locator('.squiggly-error').count(), 1);
  });
  await step('an image without its tag is named, opened and fixed', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter(
      'docker pull nginx; docker tag nginx guestbook-web:1; minikube image load guestbook-web:1; kubectl apply -f web.yaml',
    );
    // The Ingress ends its refusal, which leaves one problem.
    await terminal.shows('web created');
    await terminal.enter('kubectl create ingress site --rule=/=web:80; kubectl delete ingress site');
    await terminal.shows('deleted');
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems', { hasText: '1' }).click();
    await graph
      .locator('.action', { hasText: t('Open {0}', 'web.yaml') })
      .first()
      .click();
    await untilAtLine(11);
    await picture('hints-image');
    await runCommand(page, 'Drydock: Open Graph');
    await (await webviewWith(page, '.problems')).locator('.action', { hasText: 'guestbook-web:1' }).first().click();
    await terminal.enter('kubectl rollout status deployment web');
    await terminal.shows('successfully rolled out');
  });
  await step('the hints of the scheduler, of repair-nodes and of a node are Korean', async () => {
    await terminal.enter(
      `kubectl cordon node-1; kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'; kubectl wait pod/picky --for=condition=PodScheduled=false; kubectl get schedulingdecision picky -o jsonpath='{range ..remedy}{@}{"\\n"}{end}'; drydock repair-nodes; ssh node-1`,
    );
    await terminal.shows(/풀 수 있습니다\.\ndisk=ssd 조건.*설정이 바뀐 노드가 없습니다.*#$/s);
    await terminal.enter('helm list');
    await terminal.shows('helm: command not found\n힌트: 여기는 노드입니다.');
    await picture('hints-terminal');
  });
  await step('Why? finds nothing, and its button opens a report about the same object', async () => {
    await terminal.enter('exit');
    await terminal.prompt();
    await runCommand(page, 'Drydock: Why Does It Not Work?');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'web' }).first().click();
    const graph = await webviewWith(page, '.why-next');
    const button = graph.getByRole('button', { name: t('Ask for help…') });
    await button.waitFor();
    await picture('help-why');
    await button.press('Enter');
    const report = await copyReport(page, 'help-report');
    assert.match(report, /image: guestbook-web:1/);
    assert.doesNotMatch(report, /turquoise|Mango/);
  });
  await step('the report reveals the value that the user checks, and no other', async () => {
    await revealInReport(page, 'turquoise', 'help-reveal');
    const report = await copyReport(page, 'help-revealed');
    assert.match(report, /turquoise/);
    assert.doesNotMatch(report, /Mango/);
  });
  await step('with all values checked, Enter keeps the secrets hidden', async () => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await partsOf(page).lens(t('Reveal values…')).click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'turquoise' }).waitFor();
    await page.locator('.quick-input-header').getByRole('checkbox').click();
    await page.locator('.quick-input-action .monaco-button:visible').click();
    await page.locator('.monaco-dialog-box', { hasText: t('Reveal secrets too') }).waitFor();
    await picture('help-reveal-secrets');
    await page.keyboard.press('Enter');
    const report = await copyReport(page, 'help-revealed-all');
    assert.match(report, /Mango/);
    assert.doesNotMatch(report, /quokka/);
    await page.setViewportSize({ width: 1366, height: 768 });
    await closeAllEditors(page);
  });
  await step('after the last hint, the report has the step and its unmet checks, but no hint', async () => {
    const lesson = await readLessonAt('first-app', 'ko');
    const { title, hints, checks } = lesson.steps.find(({ id }) => id === 'run') ?? assert.fail();
    const panel = await openLesson(page, lesson.title);
    await panel.locator('.option').first().click();
    await goOn(panel);
    const button = panel.getByRole('button', { name: t('Ask for help…') });
    for (const index of hints.keys()) {
      assert.equal(await button.count(), 0);
      await panel.locator('[data-focus=hint]').click();
      await panel.locator('.hint h2', { hasText: t('Hint {0}', index + 1) }).waitFor();
    }
    await picture('help-last-hint');
    await button.click();
    const report = await copyReport(page, 'help-lesson');
    for (const text of [title, checks[1]?.text ?? assert.fail()]) assert.ok(report.includes(text), report);
    for (const hint of hints) assert.ok(!report.includes(hint), report);
    await page.locator('.tab.active', { hasText: lesson.title }).first().waitFor();
    assert.ok(await button.isVisible());

    await terminal.prompt();
    await terminal.enter('drydock why --report');
    await terminal.shows(title);
  });
}
