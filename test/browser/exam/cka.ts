import assert from 'node:assert/strict';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { webviewWith } from '../../../scripts/browser.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { formatCode, formatExamCode, recipesOfExam } from '../../../src/editor/practice/index.ts';
import { isAlive, lockHolder } from '../../../src/platform/real/index.ts';
import { inKorean } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';
import { agree, openPractice, press, reload, startShortExam, storedIn } from '../practice-page.ts';

/** Numbers of the catalog. The first needs no lab of its own. */
const [ordinary, drain, backUp, stoppedKubelet] = [1, 74, 75, 101];
const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';

/** The mock CKA and a puzzle on nodes, in throw-away labs. */
export async function takeCka({ page, step, lab }: UserWindow): Promise<void> {
  await exam(page, step, path.join(path.dirname(lab), 'exercises'));
  await puzzle(page, step);
}

async function openCode(page: Page, code: string): Promise<void> {
  const map = await openPractice(page);
  await map.locator('.practice [type=text]').fill(code);
  await press(map, 'Open the code');
}

let askCount = 0;

/** Runs a line in the exercise's terminal, and expects its whole output. */
async function expectLine(page: Page, line: string, output: string): Promise<void> {
  await press(await webviewWith(page, '.checks'), 'Open the terminal');
  await terminalOf(page).prompt();
  await terminalOf(page).enter(`echo "${++askCount}:$(${line})."`);
  await terminalOf(page).shows(`${askCount}:${output}.`);
}

const expectCordoned = (page: Page, count: number): Promise<void> =>
  expectLine(page, 'kubectl get nodes --no-headers | grep -vc Disabled', String(3 - count));

async function exam(page: Page, step: Step, exercises: string): Promise<void> {
  const { picture } = partsOf(page);
  const plan = { tasks: [ordinary, drain, backUp], minutes: 30, seed: 1 };
  const pids = new Set<number>();
  const goTo = async (number: number): Promise<void> => {
    const panel = await webviewWith(page, '.exam-tasks');
    const button = panel
      .locator('.exam-tasks button')
      .nth(recipesOfExam(plan).findIndex(({ task }) => task === number));
    await button.click();
    await button.and(panel.locator('[aria-current]')).waitFor();
    const status = page.locator('.statusbar-item', { hasText: inKorean('Throw-away lab') });
    await status.waitFor({ state: number === ordinary ? 'hidden' : 'visible' });
    await panel.locator('.checks').waitFor();
    for (const id of storedIn(exercises)) {
      const pid = await lockHolder(path.join(exercises, id, 'lab'));
      if (pid !== undefined) pids.add(pid);
    }
    assert([...pids].filter(isAlive).length <= 1, 'several throw-away labs run');
  };
  await step('a cluster-wide task disturbs neither other tasks nor the own lab', async () => {
    await openCode(page, formatExamCode(plan));
    await agree(page, 'Start the exam');
    await goTo(drain);
    await expectLine(page, 'kubectl cordon node-2', 'node/node-2 cordoned');
    await picture('cka-1-drain');
    for (const other of [ordinary, backUp]) {
      await goTo(other);
      await expectCordoned(page, 0);
      await picture(`cka-2-task-${other}`);
    }
  });
  await step('work survives a reload, also with the API server down', async () => {
    await expectLine(page, `ssh node-1 'mv ${manifest} /root; while kubectl get ns; do sleep 1; done' &>/dev/null`, '');
    await reload(page);
    await expectLine(page, 'ssh node-1 ls /root', 'kube-apiserver.yaml');
    await picture('cka-3-down');
    assert.equal(await page.locator('.notification-toast .codicon-error').count(), 0);
    await goTo(drain);
    await expectCordoned(page, 1);
    await terminalOf(page).enter('kubectl drain node-2 node-3 --ignore-daemonsets --delete-emptydir-data --force');
    await webviewWith(page, '.checklist.complete');
  });
  await step('the end of the exam leaves no process, and the labs until the learner deletes them', async () => {
    await press(await webviewWith(page, '.exam-tasks'), 'End the exam');
    await agree(page, 'End the exam');
    const map = await webviewWith(page, '.verdict:has-text("33%")');
    await until(
      () => 'a lab runs on, or is deleted',
      () => storedIn(exercises).length === 2 && ![...pids].some(isAlive),
    );
    await map.getByText(inKorean('What I have done')).click();
    await map.locator('.stored-labs .link').nth(1).waitFor();
    await picture('cka-stored-labs');
    await map.locator('.stored-labs .button').click();
    await agree(page, 'Delete');
    await until(
      () => 'a lab stays',
      () => storedIn(exercises).length === 0,
    );
  });
  await step('the mock CKA has five domains, and says what it leaves out', async () => {
    const map = await openPractice(page);
    await map.getByText('CNI').scrollIntoViewIfNeeded();
    await picture('cka-4-offer');
    await startShortExam(map, 'CKA');
    await agree(page, 'Start the exam');
    await press(await webviewWith(page, '.exam-tasks'), 'End the exam');
    await agree(page, 'End the exam');
    const score = await webviewWith(page, '.score:has-text("CNI")');
    assert.equal(await score.locator('.score h3', { hasText: 'CKA' }).count(), 5);
    await picture('cka-5-score');
  });
}

async function puzzle(page: Page, step: Step): Promise<void> {
  const { picture } = partsOf(page);
  await step('the repair command does not solve a puzzle, and starting over gives a new lab', async () => {
    await openCode(page, formatCode({ task: stoppedKubelet, seed: 1 }));
    await expectLine(page, 'kubectl get nodes | grep -c NotReady', '1');
    await picture('cka-6-puzzle');
    await terminalOf(page).enter('drydock repair-nodes');
    const panel = await webviewWith(page, '.advice');
    await picture('cka-7-refused');
    await press(panel, 'Start over');
    await agree(page, 'Start over');
    await panel.locator('.advice').first().waitFor({ state: 'detached' });
    await expectLine(page, 'for n in 2 3; do ssh -n node-$n systemctl enable --now kubelet; done &>/dev/null', '');
    await panel.locator('.result').first().waitFor();
    await picture('cka-8-solved');
  });
}
