import assert from 'node:assert/strict';
import type { Browser, Page } from 'playwright-core';
import type { GraphItem, Labels } from '../../src/editor/graph/index.ts';
import type { GraphHostMessage, GraphMoment, GraphPacket, WhyView } from '../../src/editor/protocol/index.ts';
import { itemOf, node, ownedBy, pod, service, slice, workload } from '../editor/graph/items.ts';
import { inKorean as t } from '../support/window/korean.ts';
import type { Step } from '../support/window/walk.ts';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { settle, settleForPicture } from './objects-page.ts';
import { findUnreadableTexts } from './unreadable-texts.ts';

/** The graph's panes in a window of 1366 × 650. */
const besideLesson = { width: 804, height: 320 };
const besideEditor = { width: 540, height: 370 };

const nodes = [1, 2, 3].map((number) => node(`node-${number}`));
const podNamesOf = (name: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => `${name}-x7k2${at}`);
const endpointsOf = (of: string, pods: readonly string[], isReady = true): GraphItem =>
  slice(
    of,
    pods.map((name) => [name, isReady]),
  );

function appOf(name: string, count: number, labels: Labels = { app: name }): readonly GraphItem[] {
  const owner = workload('Deployment', name, { wanted: count, labels });
  const pods = podNamesOf(name, count).map((podName, at) =>
    pod(podName, { ...ownedBy(owner), labels, node: `node-${(at % 3) + 1}` }),
  );
  return [owner, ...pods];
}

const servedAppOf = (name: string, count: number): readonly GraphItem[] => [
  ...appOf(name, count),
  service(name, { app: name }),
  endpointsOf(name, podNamesOf(name, count)),
];

const momentOf = (revision: number, rest: Partial<GraphMoment> = {}): GraphHostMessage => ({
  type: 'moments',
  reset: false,
  moments: [{ type: 'change', revision: String(revision), timeMs: revision, readyPods: 0, text: 'web.yaml', ...rest }],
});

/** Checks that the graph says nothing that is no longer true, or that reads as its opposite. */
export async function checkCurrentGraph(browser: Browser, step: Step): Promise<void> {
  for (const [name, size, check] of [
    ['the path of a request says when it was taken, and gives way to a change', besideLesson, checkOldPath],
    ['the path of a packet says that the cluster has changed since', besideLesson, checkOldPacket],
    ['a Service without endpoints does not deny that pods are ready', besideEditor, checkWrongPort],
    ['a policy’s name does not read as what it does', besideLesson, checkPolicyLabel],
    ['Request follows the workload of a file, and offers its other objects', besideLesson, checkMainChange],
    ['the pods of two workloads behind one Service have two colours', besideLesson, checkVersions],
  ] as const)
    await step(name, async () => {
      const panel = await openGraphPage(browser, { ...size, language: 'ko' });
      await panel.page.emulateMedia({ reducedMotion: 'reduce' });
      await check(panel);
      assert.deepEqual(panel.problems, []);
      await releasePage(panel.page);
    });
}

const picture = (page: Page, name: string): Promise<void> => settleForPicture(page, `graph-current-${name}`);

async function checkOldPath({ page, show, post, sent }: GraphPage): Promise<void> {
  const object = { apiVersion: 'v1', kind: 'Service', namespace: 'default', name: 'web' };
  const hop = { isCause: false, canOpen: false };
  const view: WhyView = {
    ...{ id: 1, title: 'customer → web', isBusy: false, notes: [], causes: [], canResend: true, canPick: true },
    hops: [
      { ...hop, kind: 'Service', name: 'web:80', object },
      { ...hop, kind: 'NetworkPolicy', name: 'allow', failure: '이 연결을 허용하는 규칙이 없습니다.' },
    ],
  };
  const strip = page.locator('.why-strip');
  const isBlocked = (): Promise<boolean> => strip.locator('.failed').isVisible();
  const changeObjects = (...upserted: readonly GraphItem[]): Promise<void> =>
    post({ type: 'objects', reset: false, upserted, deleted: [], more: false });
  await show({ items: [...nodes, ...servedAppOf('web', 2)] });

  for (const change of [() => post(momentOf(9)), () => changeObjects(endpointsOf('web', []))]) {
    await post({ type: 'why', view: { ...view, isBusy: true } });
    await post(momentOf(5)); // as from the strip's own fix
    await post({ type: 'why', view });
    await post(momentOf(6, { type: 'progress' }));
    await changeObjects(...servedAppOf('other', 1));
    assert.equal(await isBlocked(), true);
    assert.match(await strip.locator('header').innerText(), /\d\d:\d\d:\d\d/);
    await picture(page, 'path');

    await change();
    await post({ type: 'why', view: { ...view, canPick: false } }); // the old answer, sent once more
    assert.equal(await isBlocked(), false);
    await picture(page, 'old-path');
    await strip.getByRole('button', { name: t('Send again') }).click();
    assert.deepEqual((await sent()).at(-1), { type: 'whyAction', action: 'resend', index: 0, fix: 0 });
  }
}

async function checkOldPacket({ page, show, post }: GraphPage): Promise<void> {
  const [from, to] = podNamesOf('web', 2).map((name) => ({ pod: name, namespace: 'default' }));
  assert.ok(from && to);
  const header = { protocol: 'TCP', source: '10.244.0.2:40000', destination: '10.244.1.2:80' };
  const stop = { text: '', places: [], rules: [], before: header, after: header };
  const packet: GraphPacket = {
    ...{ type: 'packet', title: 'web → web:80', summary: '버려졌습니다.', hasArrived: false, isSent: true },
    ...{ from, to, destination: to },
    stops: [
      { ...stop, at: 'sender', node: 'node-1', title: '출발' },
      { ...stop, at: 'node', node: 'node-2', title: '차단' },
    ],
  };
  const isCalledOld = (): Promise<boolean> => page.getByText(t('before the last change')).isVisible();
  await show({ items: [...nodes, ...servedAppOf('web', 2)] });
  await post(packet);
  assert.equal(await isCalledOld(), false);
  await post(momentOf(9));
  assert.equal(await isCalledOld(), true);
  await picture(page, 'old-packet');
  await post(packet);
  assert.equal(await isCalledOld(), false);
}

async function checkWrongPort({ page, show, change }: GraphPage): Promise<void> {
  const ports = [{ port: 80, targetPort: 'htpp', nodePort: 30080 }];
  const flow = { kind: 'TrafficFlow', from: '', service: 'default/web', pod: '', count: 1, perSecond: 0 };
  const refused = { ...node('flow'), ...flow, apiVersion: 'lab.drydock.dev/v1alpha1', failure: 'Refused' } as GraphItem;
  const web = [...appOf('web', 3), service('web', { app: 'web' }, { type: 'NodePort', ports })];
  await show({ items: [...nodes, ...web, endpointsOf('web', podNamesOf('web', 3), false), refused] });
  for (const language of ['en', 'ko'] as const) {
    await change({ ...besideEditor, language });
    await page.evaluate(`document.documentElement.style.setProperty('--vscode-font-family', 'DejaVu Sans')`);
    await page.locator('.row .failure').waitFor();
    await picture(page, `wrong-port-${language}`);
    assert.deepEqual(await findUnreadableTexts(page), []);
  }
  assert.ok(!(await page.locator('.row').innerText()).includes(t('no pod is ready')));
}

async function checkPolicyLabel({ page, show }: GraphPage): Promise<void> {
  const policy = itemOf('networking.k8s.io/v1', 'NetworkPolicy', 'allow', {
    podSelector: {},
    policyTypes: ['Ingress'],
  });
  await show({ items: [...nodes, ...servedAppOf('web', 1), policy] });
  await picture(page, 'policy');
  assert.equal(await page.locator('.uses:has(.shield)').innerText(), `${t('restricts ingress')} (NetworkPolicy allow)`);
}

async function checkMainChange({ page, show, post, sent }: GraphPage): Promise<void> {
  const lastFollowed = async (): Promise<unknown> => {
    await settle(page);
    return (await sent()).findLast(({ type }) => type === 'follow');
  };
  const tell = (revision: string): Promise<void> =>
    post({
      type: 'story',
      revision,
      story: { command: 'web.yaml', summary: '', phases: [], stops: [], answered: '', answeredMs: 0 },
    });
  const command = 'kubectl apply';
  await show({ items: [] });
  await post({ type: 'showView', view: 'request' });
  await post(momentOf(4, { command, object: 'configmaps/web' }));
  await lastFollowed();
  await tell('4');
  await post(momentOf(5, { command, object: 'deployments/web', makesPods: true }));
  await tell('5');
  await post(momentOf(6, { command, object: 'services/web' }));
  assert.deepEqual(await lastFollowed(), { type: 'follow', revision: '5' });
  await tell('5');
  assert.deepEqual(
    await page.locator('.request option').allTextContents(),
    ['services', 'deployments', 'configmaps'].map((resource) => `web.yaml · ${resource}/web`),
  );
  await picture(page, 'request');

  await post(momentOf(7, { command: 'kubectl expose', object: 'services/other' }));
  assert.deepEqual(await lastFollowed(), { type: 'follow', revision: '7' });
}

async function checkVersions({ page, show }: GraphPage): Promise<void> {
  const labels = { app: 'search' };
  const pods = [...podNamesOf('search', 3), ...podNamesOf('search-trial', 1)];
  const trial = appOf('search-trial', 1, { ...labels, track: 'trial' });
  const search = [...appOf('search', 3), ...trial, service('search', labels), endpointsOf('search', pods)];
  await show({ items: [...nodes, ...search, ...servedAppOf('shop', 2), ...servedAppOf('ledger', 1)] });
  await picture(page, 'versions');
  const coloursOf = (selector: string): Promise<readonly string[]> =>
    page.evaluate(
      `[...document.querySelectorAll('${selector}')].map((each) => getComputedStyle(each).getPropertyValue('--app'))`,
    );
  const [old, fresh] = await coloursOf('.workload');
  assert.notEqual(old, fresh);
  assert.deepEqual(await coloursOf('[data-pod^=search-x]'), [old, old, old]);
  assert.deepEqual(await coloursOf('[data-pod^=search-trial]'), [fresh]);
}
