import assert from 'node:assert/strict';
import path from 'node:path';
import { openFile } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { openLesson, pressNext } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';

const app = `apiVersion: v1
kind: Namespace
metadata: { name: team-a }
---
apiVersion: v1
kind: Pod
metadata: { name: thesis, namespace: team-a }
spec: { containers: [{ name: web, image: 'nginx:1.27' }] }
`;
export const ownFiles = {
  'app.yaml': app,
  '.drydock/lessons/teams/lesson.yaml': `id: teams
minutes: 1
namespace: teams
resources: [namespaces/team-a, namespaces/team-b, namespaces/team-c]
steps:
  - { id: make, type: do, commands: [kubectl create namespace team-b], checks: [{ id: made, object: namespaces/team-b }] }
  - { id: end, type: read }
`,
  '.drydock/lessons/teams/ko.md':
    '# 우리 반의 팀\n\n9주 차.\n\n## make: 만들기\n\n만드세요.\n\n- check made: 있다\n- hint: 입력하세요.\n- result: 좋아요.\n\n## end: 끝\n\n끝입니다.\n',
};

/** The user's app in team-a outlives the lessons that use this name. */
export async function keepOwnApp({ page, step, code }: UserWindow): Promise<void> {
  const { lens, picture } = partsOf(page);
  const dialog = page.locator('.monaco-dialog-box');
  await openFile(page, 'app.yaml');
  await lens('(2)').click();
  await page.locator('.statusbar-item', { hasText: '파드 1개' }).waitFor();
  const lab = await connectSession(path.join(code.lab, 'kubeconfig'), waitMsMax, () => undefined);
  const namespaces = lab.client.resource(resourceRefs.Namespace);
  const call = () => lab.transport.get('/api/v1/namespaces/team-a/pods/thesis/proxy/', '*/*').then(String, String);
  const untilAppResponds = () =>
    until(
      () => 'the app does not respond',
      async () => (await call()).includes('Welcome to nginx'),
    );

  await step('the app responds after the lesson on namespaces has started over', async () => {
    await untilAppResponds();
    const panel = await openLesson(page, (await readLessonAt('namespaces', 'ko')).title);
    await panel.locator('.option').first().click();
    await pressNext(panel);
    await panel.locator('.facts button').last().click();
    await dialog.locator('.monaco-button:not(.secondary)').click();
    await panel.locator('.bar li:first-child [aria-current]:not(.done)').waitFor();
    await untilAppResponds();
  });
  await step('Clean up spares an older namespace, and asks about those that the user may have filled', async () => {
    let panel = await openLesson(page, '우리 반의 팀');
    await panel.locator('.checks').waitFor();
    await terminalOf(page).shows(/teams.*\$$/);
    await terminalOf(page).enter('kubectl create namespace team-b');
    await pressNext(panel);
    await panel.locator('[data-focus=clean]').waitFor();
    await page.locator('.tab.active').first().click({ button: 'middle' });
    await terminalOf(page).shows(/work \$$/);
    await namespaces.create({ metadata: { name: 'team-c' }, spec: {} });
    panel = await openLesson(page, '우리 반의 팀');
    await panel.locator('[data-focus=clean]').click();
    assert.deepEqual((await dialog.innerText()).match(/Namespace \S+/g), ['Namespace team-b', 'Namespace team-c']);
    await picture('own-work-question');
    await dialog.getByRole('button', { name: '삭제' }).click();
    await panel.locator('[data-focus=clean]').waitFor({ state: 'detached' });
    const names = (await namespaces.list()).items.map(({ metadata }) => metadata.name);
    assert.deepEqual(
      names.filter((name) => name.startsWith('team')),
      ['team-a'],
    );
    await untilAppResponds();
  });
  lab.dispose();
}
