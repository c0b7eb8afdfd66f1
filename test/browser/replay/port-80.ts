import assert from 'node:assert/strict';
import { get } from 'node:http';
import { reloadWindow, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { inquiryMs } from '../../../scripts/lesson/learner.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { checkComputerPort, lockHolder, readOpenPorts } from '../../../src/platform/real/index.ts';
import { connectToLab, lessonLabOf } from '../../support/window/lesson-labs.ts';
import { goOn, openLesson, pressNext } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

const startOwnApp =
  'kubectl create deployment mine --image=nginx && kubectl expose deployment mine --port=80 && kubectl create ingress mine --rule="/*=mine:80"';

/** An app of the user and the lesson on Ingresses both want port 80. Each of them is first once. */
export async function sharePort80({ page, step, skipStep, lab: usersLab }: UserWindow): Promise<void> {
  const problem = await checkComputerPort(80);
  if (problem !== undefined) return skipStep(`sharing port 80 needs that port (${problem.cause})`);
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  const lesson = await readLessonAt('ingress', 'ko');
  const lessonLab = lessonLabOf(usersLab, lesson.id);
  const shows = (lab: RegExp) => page.locator('.statusbar-item', { hasText: lab }).waitFor();
  const has80 = (lab: string) =>
    until(
      () => `${lab} does not get port 80`,
      async () => (await readOpenPorts(lab)).includes(80),
      inquiryMs,
    );
  const ownAppResponds = () =>
    until(
      () => 'the user’s app does not respond',
      async () => (await readPage()).includes('Welcome to nginx'),
      inquiryMs,
    );
  const runInOwnLab = async (line: string, awaited: string): Promise<void> => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.shows(/work \$$/);
    await terminal.enter(`clear; ${line}`);
    await terminal.shows(awaited);
  };
  const open = async () => {
    const panel = await openLesson(page, lesson.title);
    await shows(/레슨 실습 환경 · /);
    return panel;
  };
  const close = async (): Promise<void> => {
    await page.locator('.tab[data-resource-name^="webview-drydock.lesson"]').click({ button: 'middle' });
    await shows(/내 실습 환경 · /);
  };

  await step(
    'the user’s app responds before, during and after the lesson, whose step passes on another port',
    async () => {
      await runInOwnLab(startOwnApp, 'ingress.networking.k8s.io/mine created');
      await ownAppResponds();
      const panel = await open();
      await panel.locator('.option').first().click();
      await goOn(panel);
      await terminal.prompt();
      await terminal.enter('kubectl apply -f files/door.yaml; kubectl get ingress');
      await panel.locator('.option:has([value="nobody"])').click();
      await goOn(panel);
      await terminal.enter('clear; kubectl apply -f files/class.yaml');
      for (const host of ['shop', 'blog']) {
        const command = panel.locator('.command', { hasText: new RegExp(`${host}\\.localhost:3\\d{4}`) });
        const line = await command.locator('.command-line').innerText();
        await terminal.enter(`until ${line.trim()} -sf >/dev/null; do sleep 1; done; echo ${host}-$?`);
        await terminal.shows(`${host}-0`);
      }
      await terminal.enter('clear; drydock why http://shop.localhost');
      await terminal.shows('“내 실습 환경”');
      await picture('own-ports-why');
      await pressNext(panel);
      await ownAppResponds();
      await close();
      await ownAppResponds();
    },
  );
  await step('the lesson gets port 80 while it is free', async () => {
    await runInOwnLab('kubectl delete ingress mine', 'deleted');
    await open();
    await has80(lessonLab);
  });
  await step(
    'the closed lesson gives port 80 to the user’s app, which has waited for it, and ends its port-forward',
    async () => {
      const own = await connectToLab(usersLab);
      const spec = { defaultBackend: { service: { name: 'mine', port: { number: 80 } } } };
      const ingresses = own.client.resource(resourceRefs.Ingress);
      await ingresses.create({ metadata: { namespace: 'default', name: 'mine' }, spec });
      const warnings = async () =>
        (await own.client.resource(resourceRefs.Event).list()).items.map(({ message }) => message);
      await until(
        () => 'no event of the user’s lab names the lesson',
        async () => (await warnings()).join().includes(`“레슨 실습 환경 (${lesson.title})”`),
        inquiryMs,
      ).finally(own.dispose);
      await runCommand(page, 'Drydock: Open Drydock Terminal');
      await terminal.prompt();
      await terminal.enter('clear; kubectl port-forward -n ingress shop 8888:5678');
      await terminal.shows('Forwarding from');
      const pid = await lockHolder(lessonLab);
      await close();
      await until(
        () => 'the closed lesson keeps a port',
        async () => (await checkComputerPort(8888)) === undefined,
      );
      await ownAppResponds();
      await runInOwnLab('kubectl describe ingress mine | tail -6', 'OtherPorts');
      await picture('own-ports-event');
      assert.equal(await lockHolder(lessonLab), pid);
    },
  );
  await step('the user’s app responds after a reload in the lesson', async () => {
    await open();
    await terminal.shows(/ingress \$$/); // as it starts, it takes the focus from the command palette
    await reloadWindow(page);
    await webviewWith(page, '.facts', 180_000); // a busy machine starts slowly
    await shows(/레슨 실습 환경 · /);
    await ownAppResponds();
    await close();
    await ownAppResponds();
  });
}

function readPage(): Promise<string> {
  return new Promise((resolve) => {
    const request = get('http://127.0.0.1/', { agent: false }, async (response) =>
      resolve((await response.toArray().catch(() => [])).join('')),
    );
    request.on('error', () => resolve(''));
  });
}
