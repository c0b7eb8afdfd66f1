import assert from 'node:assert/strict';
import type { Browser } from 'playwright-core';
import { isKind } from '../../src/editor/graph/index.ts';
import { node, ownedBy, pod, workload } from '../editor/graph/items.ts';
import { openGraphPage, releasePage } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';
import { settle } from './objects-page.ts';

/** Walks through the graph panel as its users do: with keys, with the pointer, and beside a lesson. */
export async function checkGraphBehaviour(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1040, height: 700 });
  const { page } = panel;
  const focused = () => page.evaluate('document.activeElement?.getAttribute("aria-label") ?? ""') as Promise<string>;
  const box = page.locator('.box');
  const scene = graphScenes['faults']?.() ?? { items: [] };
  await panel.show(scene);
  await page.locator('.pod').first().waitFor();

  // The keyboard reaches every cell, and a cell says what is in it.
  await page.locator('[role=rowheader]').first().focus();
  assert.equal(
    await focused(),
    'kubia, ReplicationController, 2 of 3 ready, Service kubia port 80/TCP · selects app=kubia',
  );
  await page.keyboard.press('ArrowRight');
  assert.match(await focused(), /^kubia, node-1: 1 pod, \w{5}, 1\/1 Running$/);
  await page.keyboard.press('ArrowRight');
  assert.match(await focused(), /^kubia, node-2: 1 pod, \w{5}, 1\/1 Running, Unreachable$/);
  await page.keyboard.press('ArrowUp');
  assert.match(await focused(), /^node-2: 5 pods, CPU 25% reserved, Memory 0% reserved, silent for \d+ s$/);

  // A menu belongs to the thing that it breaks. The extension knows what is in it.
  await page.keyboard.press('b');
  const ref = { apiVersion: 'v1', kind: 'Node', name: 'node-2' };
  assert.deepEqual((await panel.sent()).at(-1), { type: 'askChoices', ref });
  const repair = { id: 'repair/NodeStopped', label: 'Switch node-2 on again', detail: '', group: 'repair' };
  await panel.post({ type: 'choices', ref, choices: [repair] });
  await page.locator('[role=menuitem]', { hasText: repair.label }).click();
  assert.deepEqual((await panel.sent()).at(-1), { type: 'choose', ref, id: repair.id });

  // A right-click tells VS Code which object its menu is for.
  const menuFor = async (selector: string) => {
    await page.locator(selector).first().dispatchEvent('contextmenu');
    return JSON.parse((await page.locator('[data-vscode-context]').getAttribute('data-vscode-context')) ?? '')
      .drydockItem;
  };
  assert.equal(await menuFor('.pod'), 'object Pod logs shell forward');
  assert.equal(await menuFor('.service'), 'object Service browsable forward');
  assert.equal(await menuFor('[role=rowheader]'), 'object ReplicationController scalable');
  assert.equal(await menuFor('.head[data-column="1"]'), 'object Node');

  // A box opens below the pod, and Escape closes it. The focus stays.
  await page.locator('[role=gridcell]').first().focus();
  await page.keyboard.press('Enter');
  await box.locator('p', { hasText: 'runs on node-1. It gets its share of the requests to kubia.' }).waitFor();
  await page.keyboard.press('Escape');
  await box.waitFor({ state: 'detached' });
  assert.match(await focused(), /^kubia, node-1/);

  // A pod that a lesson speaks of stays as a ghost after it was deleted.
  const first = scene.items.find(({ kind }) => kind === 'Pod');
  assert.ok(first?.namespace !== undefined);
  const { apiVersion, kind, namespace, name, uid } = first;
  await panel.post({ type: 'point', marks: [{ number: 1, ref: { apiVersion, kind, namespace, name } }], apps: [] });
  await panel.post({ type: 'objects', reset: false, upserted: [], deleted: [uid], more: false });
  await page.locator('.pod.deleted', { hasText: '1' }).waitFor();
  await panel.post({ type: 'point', marks: [], apps: [] });
  await page.locator('.pod.deleted').waitFor({ state: 'detached' });

  // The list finds a pod by its name, and leads back to its place.
  await page.locator('button', { hasText: 'List' }).click();
  await page.keyboard.type('redis');
  await page.locator('.lines button').first().click();
  await box.locator('b', { hasText: 'redis-' }).waitFor();

  // Changes are spoken politely.
  await page
    .locator('[role=status].sr-only', { hasText: /kubia: \d of 3 ready|\d+ of \d+ pods ready/ })
    .waitFor({ state: 'attached' });
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
  await checkProblems(browser);
  await checkRefused(browser);
  await checkNodeProblem(browser);
  await checkOwnLesson(browser);
  await checkAdvice(browser);
  await checkRowInSight(browser);
  await checkNarrowWords(browser);
  await checkKindsAndLevels(browser);
  await checkRequests(browser);
  await checkParts(browser);
  await checkMarks(browser);
  await checkClosedTab(browser);
}

/** Behind another tab, *Apps* draws nothing. The counts stay right, and the count of problems leads to the first one. */
async function checkClosedTab(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1040, height: 500 });
  const { page } = panel;
  await panel.post({ type: 'showView', view: 'inside' });
  await panel.show({ items: [node('node-1'), pod('a', { node: 'node-1' }), pod('b', { state: 'broken' })] });
  const object = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'b' };
  const reason = {
    id: 'crash',
    class: 'down',
    health: 'error',
    object,
    sentence: 'It stops.',
    short: 'crashed',
    fixes: [],
  } as const;
  await panel.post({ type: 'reasons', reasons: [reason], problemCount: 1 });
  await page.locator('.summary', { hasText: '1 of 2 pods ready' }).waitFor();
  assert.equal(await page.locator('.grid :is(.head, .row), .narrow').count(), 0);
  // A menu of the tab etcd opens although Apps was never drawn. Any button can stand in for a member's.
  const ref = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'RaftMember', name: 'etcd-1' };
  await page
    .locator('.problems')
    .evaluate((button, key) => button.setAttribute('data-choices', key), 'RaftMember//etcd-1');
  await panel.post({ type: 'choices', ref, choices: [{ id: 'stop', label: 'Stop', detail: '', group: 'break' }] });
  await page.locator('[role=menuitem]', { hasText: 'Stop' }).click();
  await page.setViewportSize({ width: 545, height: 500 });
  await page.locator('.narrow .problems').click();
  await page.locator('.box', { hasText: 'It stops.' }).waitFor();
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
}

/** A healthy mark has no element of its own, but it has a name under the pointer, and a click opens it. */
async function checkMarks(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1040, height: 700 });
  const { page } = panel;
  await panel.show(graphScenes['sixhundred']?.() ?? { items: [] });
  const { x = 0, y = 0 } = (await page.locator('.quiet').first().boundingBox()) ?? {};
  assert.equal(await page.locator('.pod.ready').count(), 0);
  await page.mouse.click(x + 5, y + 5);
  await page.locator('.box', { hasText: /frontend-\S+ runs on node-1\./ }).waitFor();
  assert.match((await page.locator('.pod.ready').getAttribute('title')) ?? '', /^frontend-/);
  await releasePage(page);
}

/** A row says what its pods use, and how many have finished. */
async function checkParts(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1040, height: 700 });
  const { page } = panel;
  await panel.show(graphScenes['parts']?.() ?? { items: [] });
  await page.locator('.text', { hasText: 'Job · 3 done' }).waitFor();
  assert.deepEqual(await page.locator('.uses').allTextContents(), [
    'Uses: ConfigMap settings · Secret password',
    'Uses: PersistentVolumeClaim data-db-0 → pvc-eb0b3008 1Gi, data-db-1',
    'Claims left by earlier pods: data-db-2',
  ]);

  // A claim that waits for its first pod has a row. It is no problem, so its box opens only on a click.
  const object = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: 'default', name: 'spare' };
  const words = { sentence: 'It has no volume yet.', short: 'waits for a first pod', fixes: [] };
  const reasons = [{ id: 'claim-waits', class: 'cause', health: 'none', object, ...words } as const];
  await panel.post({ type: 'reasons', reasons, problemCount: 0 });
  const row = page.locator('.row.own', { hasText: words.short });
  await row.waitFor();
  assert.equal(await page.locator('.box').count(), 0);
  await row.locator('[role=rowheader]').click();
  await page.locator('.box.calm', { hasText: words.sentence }).waitFor();
  await releasePage(page);
}

/** Each request that the network has counted is one dot, also if it is too rare to have a rate. */
async function checkRequests(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1040, height: 700, hasClock: true });
  const { page } = panel;
  const scene = graphScenes['requests']?.() ?? { items: [] };
  await page.evaluate(`globalThis.dots = 0;
    new MutationObserver((changes) => {
      dots += changes.filter(({ addedNodes }) => addedNodes[0]?.className === 'dot').length;
    }).observe(document.body, { childList: true, subtree: true })`);
  await panel.show(scene);
  await page.locator('.pod').first().waitFor();
  await page.clock.runFor(500); // the panel notes the counts at its next step
  const flow = scene.items.find((item) => isKind(item, 'TrafficFlow'));
  assert.ok(flow !== undefined);
  const upserted = [{ ...flow, perSecond: 0, count: flow.count + 2 }];
  await panel.post({ type: 'objects', reset: false, upserted, deleted: [], more: false });
  await page.waitForFunction('dots >= 2 && document.querySelector(".dot") === null');
  assert.equal(await page.evaluate('dots'), 2);
  await page.locator('.slow').waitFor();
  const others = scene.items.filter(({ kind }) => kind !== 'TrafficFlow');
  await panel.show({ items: [...others, { ...flow, service: 'kube-system/kube-dns' }] });
  await page.locator('.slow').waitFor({ state: 'hidden' }); // it would have nothing to slow down
  await page.context().close();
}

/** The number of problems is that of the status bar, and the button leads to each of them. */
async function checkProblems(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1040, height: 700 });
  const { page } = panel;
  const scene = graphScenes['why']?.() ?? { items: [] };
  await panel.show(scene);
  const sent = scene.more?.find((message) => message.type === 'reasons');
  const button = page.locator('.problems', { hasText: `${sent?.problemCount} problems` });
  await button.waitFor();
  const opened = () => page.locator('.box p').allTextContents();
  const seen = [...(await opened())];
  for (let at = 1; at < (sent?.reasons.length ?? 0); at++) {
    await button.click();
    await settle(page);
    seen.push(...(await opened()));
  }
  const wanted = sent?.reasons.map(({ sentence, more }) => `${sentence} ${more}`);
  assert.deepEqual(seen, wanted);

  // The last one is a manifest that was refused. It has a row of its own, and goes when it is dismissed.
  await page.locator('.row.own', { hasText: 'not applied' }).waitFor();
  const object = sent?.reasons.at(-1)?.object;
  assert.deepEqual((await panel.sent()).at(-1), { type: 'locate', reason: 'refused-manifest', object });
  await page.locator('.link', { hasText: 'How manifests are written' }).click();
  assert.deepEqual((await panel.sent()).at(-1), {
    type: 'learn',
    lesson: 'manifest',
    step: undefined,
    topic: undefined,
  });
  await page.locator('.link', { hasText: 'Dismiss' }).click();
  assert.deepEqual((await panel.sent()).at(-1), { type: 'fix', reason: 'refused-manifest', object, fix: 2 });
  await panel.post({ type: 'reasons', reasons: [], problemCount: 0 });
  await page.locator('.row.own').waitFor({ state: 'detached' });
  await button.waitFor({ state: 'hidden' });
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
}

/** An app without all its pods does not look healthy, its name leads to the reason, and a fix shows that it is at work. */
async function checkRefused(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 1040, height: 700 });
  const { page } = panel;
  await panel.show(graphScenes['refused']?.() ?? { items: [] });
  await page.locator('.box', { hasText: 'The second pod was refused.' }).waitFor();
  const row = (name: string) => page.locator('.row', { has: page.locator('b.app', { hasText: name }) });
  await row('full').locator('.k.warn', { hasText: '1/3' }).waitFor();
  assert.deepEqual(await row('full').locator('.missing').allTextContents(), ['refused', 'refused']);
  assert.deepEqual(await row('none').locator('.missing').allTextContents(), ['refused', 'refused']);
  assert.match((await page.locator('.head').first().textContent()) ?? '', /1 pod \+2 for Kubernetes/);

  const sentBefore = (await panel.sent()).length;
  await page.locator('[aria-busy]', { hasText: 'Raise the quota to 4' }).click({ force: true });
  assert.equal((await panel.sent()).length, sentBefore, 'a fix that is at work cannot be pressed again');

  await row('typo').locator('[role=rowheader]').click();
  await page.locator('.box', { hasText: 'There is no image called “ngnix”.' }).waitFor();
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
}

/** Beside a lesson, the count of problems and the name of a lost node both lead to the button that repairs it. */
async function checkNodeProblem(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 545, height: 500 });
  const { page } = panel;
  await panel.show(graphScenes['faults']?.() ?? { items: [] });
  await panel.post({ type: 'point', marks: [], apps: [], namespace: 'default' });
  const object = { apiVersion: 'v1', kind: 'Node', name: 'node-2' };
  const words = { sentence: 'There is no contact.', short: 'unreachable', fixes: ['Switch node-2 on again'] };
  const reasons = [{ id: 'node-silent', class: 'cause', health: 'error', object, ...words } as const];
  await panel.post({ type: 'reasons', reasons, problemCount: 1 });
  const repair = page.locator('.box .primary', { hasText: 'Switch node-2 on again' });
  const row = page.locator('.row.own [role=rowheader]');
  await row.waitFor();
  assert.equal(await repair.count(), 0, 'the box does not push the rows of the lesson away by itself');
  for (const way of [page.locator('.problems'), page.locator('.head').getByText('node-2', { exact: true })]) {
    await way.click();
    await repair.waitFor();
    await row.click();
    await repair.waitFor({ state: 'detached' });
  }
  await row.click();
  await repair.click();
  assert.deepEqual((await panel.sent()).at(-1), { type: 'fix', reason: 'node-silent', object, fix: 0 });

  await page.locator('.head').getByText('node-1', { exact: true }).click();
  const box = page.locator('.box', { hasText: 'node-1 is a node' });
  assert.match(await box.innerText(), /Your pods\n.*kubia-\w{5}.*\nPods request\nCPU 1\/4/);
  assert.notEqual((await panel.sent()).at(-1)?.type, 'askChoices', 'a click on a node offers no fault');
  await box.locator('button', { hasText: 'Describe' }).click();
  const ref = { ...object, name: 'node-1' };
  assert.deepEqual((await panel.sent()).at(-1), { type: 'action', action: 'details', ref });
  await page.locator('.head').first().locator('.state').click();
  await page.locator('.row', { hasText: 'node-1Node' }).waitFor({ state: 'detached' });
  assert.deepEqual(panel.problems, []);
  await releasePage(page);
}

/** A box does not lead to the lesson that is open. */
async function checkOwnLesson(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 545, height: 500 });
  await panel.show({ items: [node('node-1'), pod('web', { node: 'node-1', state: 'broken' })] });
  const object = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'web' };
  const words = {
    sentence: 'It stops.',
    short: 'crashed',
    fixes: ['Describe'],
    describeIndex: 0,
    lesson: { id: 'pods', title: 'Pods' },
  };
  await panel.post({
    type: 'reasons',
    reasons: [{ id: 'crash', class: 'down', health: 'error', object, ...words }],
    problemCount: 1,
  });
  const link = panel.page.locator('.box .link', { hasText: 'Pods' });
  await link.waitFor();
  await panel.post({ type: 'point', marks: [], apps: [], lesson: 'pods' });
  await link.waitFor({ state: 'detached' });
  assert.deepEqual(await panel.page.locator('.box .actions button').allInnerTexts(), ['Describe']);
  await releasePage(panel.page);
}

/** Advice marks no pod and opens no box. The box of its app tells it, and keeps its buttons. */
async function checkAdvice(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 545, height: 500 });
  const { page } = panel;
  await panel.show({ items: [node('node-1'), pod('web', { node: 'node-1' })] });
  const object = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'web' };
  const words = { sentence: 'It finds no such name.', short: 'unknown name', fixes: [] };
  const reasons = [{ id: 'name-unknown', class: 'lookup', health: 'none', isAdvice: true, object, ...words } as const];
  await panel.post({ type: 'reasons', reasons, problemCount: 0 });
  await page.locator('.pod').waitFor();
  assert.equal(await page.locator('.box').count(), 0);
  await page.locator('[role=rowheader]').first().click();
  await page.locator('.box.calm', { hasText: words.sentence }).locator('button', { hasText: 'YAML' }).waitFor();
  assert.equal(await page.getByText(words.short).count(), 0);
  await releasePage(page);
}

/** The row that a lesson's step checks stays in sight, until the user scrolls. */
async function checkRowInSight(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 545, height: 300 });
  const { page } = panel;
  await panel.show(graphScenes['jobs']?.() ?? { items: [] });
  const point = { type: 'point', marks: [], apps: [], namespace: 'default' } as const;
  const checked = [{ apiVersion: 'batch/v1', kind: 'CronJob', namespace: 'default', name: 'tick' }];
  const scrolled = (test: string) => page.waitForFunction(`{ const grid = document.querySelector('.grid'); ${test} }`);
  const toEnd = 'grid.scrollTop > 0 && grid.scrollHeight - grid.scrollTop - grid.clientHeight < 16';
  await panel.post({ ...point, checked });
  await scrolled(toEnd);
  await panel.post(point);
  await scrolled('grid.scrollTop === 0');
  await panel.post({ ...point, checked });
  await scrolled(toEnd);
  await page.mouse.move(200, 200);
  await page.mouse.wheel(0, -1000);
  await scrolled('grid.scrollTop === 0');
  await panel.post({ ...point, checked });
  await panel.change({ width: 545, height: 300 });
  assert.equal(await page.evaluate("document.querySelector('.grid').scrollTop"), 0);
  await releasePage(page);
}

/** Five heads beside a lesson have whole words. An update names the image only if that changes. */
async function checkNarrowWords(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 545, height: 500 });
  const { page } = panel;
  const tainted = { ...node('node-9'), taints: ['gpu:NoExecute'] };
  const web = workload('Deployment', 'web', { wanted: 1 });
  const versions = (image: string) =>
    [1, 2].flatMap((revision) => {
      const set = workload('ReplicaSet', `web-${revision}`, { ...ownedBy(web), revision });
      return [set, pod(`${set.name}-a`, { ...ownedBy(set), node: 'node-1', ...(revision === 2 && { image }) })];
    });
  const nodes = [...[1, 2, 3, 8].map((at) => node(`node-${at}`)), tainted];
  await panel.show({ items: [...nodes, web, ...versions('nginx')] });
  await page.locator('.text', { hasText: /updating$/ }).waitFor();
  assert.deepEqual(await page.locator('.head').allInnerTexts(), [
    'node-1\n2 pods',
    ...[2, 3, 8].map((at) => `node-${at}\n0 pods`),
    'node-9\ntaint gpu',
  ]);
  await panel.show({ items: [...nodes, web, ...versions('nginx:2')] });
  await page.locator('.text', { hasText: /updating to nginx:2$/ }).waitFor();
  const labels = { 'job-name': 'once', 'controller-uid': '51de', 'batch.kubernetes.io/controller-uid': '51de' };
  await panel.show({ items: [...nodes, pod('once', { node: 'node-1', state: 'done', labels })] });
  await page.locator('.summary', { hasText: '1 finished' }).waitFor();
  assert.equal(await page.locator('.head').first().innerText(), 'node-1\n1 finished');
  await page.locator('.pod.done').click();
  assert.doesNotMatch(await page.locator('.box', { hasText: 'job-name=once' }).innerText(), /51de/);
  await panel.show(graphScenes['faults']?.() ?? { items: [] });
  await page.locator('.head', { hasText: /silent for \d+ s/ }).waitFor();
  await page.setViewportSize({ width: 300, height: 500 });
  await page.locator('.head', { hasText: /✕ \d+ s$/ }).waitFor();
  await panel.change({ width: 300, height: 500, language: 'ko' });
  await panel.show(graphScenes['faults']?.() ?? { items: [] });
  await page.locator('.faults button', { hasText: '다시 켜기' }).waitFor();
  await releasePage(page);
}

/** Each row says its kind at every width, and the menu *View* says what its levels show. */
async function checkKindsAndLevels(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 300, height: 500 });
  const { page } = panel;
  const web = workload('Deployment', 'a-web-shop-with-a-very-long-name', { wanted: 1 });
  await panel.show({ items: [node('node-1'), web, pod('alone', { node: 'node-1' })] });
  for (const width of [300, 545, 1040]) {
    await panel.change({ width, height: 500 });
    assert.deepEqual((await page.locator('.text .kind').allInnerTexts()).toSorted(), ['Deployment', 'Pod']);
  }
  await page.locator('.view-menu').click();
  await page.locator('[role=menuitem]', { hasText: 'Fewer detailsEach pod with its name' }).click();
  await page.locator('.row.chip').first().waitFor();
  await releasePage(page);
}
