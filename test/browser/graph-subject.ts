import assert from 'node:assert/strict';
import type { Browser, Page } from 'playwright-core';
import { nameObject, toGraphItem } from '../../src/editor/graph/index.ts';
import type { GraphPoint } from '../../src/editor/protocol/index.ts';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import { type GraphPage, openGraphPage, releasePage } from './graph-page.ts';
import { findFlaws, settle, showItems } from './objects-page.ts';

type Sample = KubernetesObject & { readonly apiVersion: string; readonly kind: string };

/** Checks that a low graph shows what a step is about, and what a pod or ConfigMap contains. */
export async function checkSubjects(browser: Browser): Promise<void> {
  const panel = await openGraphPage(browser, { width: 800, height: 280 });
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
  for (const check of [checkInView, checkContents, checkContainerCounts]) await check(panel);
  assert.deepEqual(panel.problems, []);
  await releasePage(panel.page);
}

function sample(key: string, fields: object = {}, metadata: object = {}): Sample {
  const [kind = '', space, name = ''] = key.split('/');
  const { apiVersion, namespace } = nameObject(kind, space || undefined, name);
  return { apiVersion, kind, metadata: { uid: key, name, namespace, ...metadata }, ...fields } as Sample;
}

const ready = { conditions: [{ type: 'Ready', status: 'True' }] };
const containers = (...names: string[]) => names.map((name) => ({ name, image: 'nginx' }));
const pod = (key: string, spec: object, metadata?: object): Sample =>
  sample(
    `Pod/${key}`,
    { spec: { nodeName: 'node-2', containers: containers('web'), ...spec }, status: { phase: 'Running', ...ready } },
    metadata,
  );

function app(key: string, replicas: number, spec: object = {}): readonly Sample[] {
  const [, name] = key.split('/');
  const labels = { app: name };
  const annotations = { 'deployment.kubernetes.io/revision': '7' };
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: `ReplicaSet/${key}`, controller: true },
  ];
  return [
    sample(`ReplicaSet/${key}`, { spec: { replicas, template: { metadata: { labels } } } }, { annotations }),
    sample(`Service/${key}`, { spec: { selector: labels, ports: [{ port: 80 }] } }),
    ...Array.from({ length: replicas }, (_, index) => pod(`${key}-${index}`, spec, { labels, ownerReferences })),
  ];
}

const nodes = [1, 2, 3].map((number) => sample(`Node//node-${number}`, { status: ready }));
const two = pod('default/two', { initContainers: containers('helper'), volumes: [{ name: 'cache', emptyDir: {} }] });
const point = (rest: Partial<GraphPoint>): GraphPoint => ({
  type: 'point',
  marks: [],
  apps: [],
  namespace: 'default',
  ...rest,
});

async function showIn(
  panel: GraphPage,
  view: 'apps' | 'objects' | 'inside',
  objects: readonly Sample[],
): Promise<void> {
  await panel.post({ type: 'showView', view });
  const items = [...nodes, ...objects].map((each) => toGraphItem(each, each.apiVersion, each.kind));
  await (view === 'objects' ? showItems(panel, items) : panel.show({ items }));
}

/** The text of the subject's element, if all of it is in view. */
const subjectInView = (page: Page): Promise<string> =>
  page.evaluate(`{
    const subject = [...document.querySelectorAll('[data-subject]')].find((each) => each.closest('[hidden]') === null);
    const scroller = subject.closest('.grid, .ob-scroller, .inside-canvas');
    const [own, room] = [subject, scroller].map((each) => each.getBoundingClientRect());
    const top = room.top + (scroller.querySelector('.heads')?.offsetHeight ?? 0);
    own.top >= top - 1 && own.bottom <= room.bottom + 1 ? (subject.title ?? '') + subject.textContent : 'out of view';
  }`);

async function checkInView(panel: GraphPage): Promise<void> {
  const { page, post } = panel;
  const objects = [
    ...app('default/shop', 9),
    ...app('kube-system/coredns', 2, { volumes: [{ name: 'config', configMap: { name: 'coredns' } }] }),
    sample('ConfigMap/kube-system/coredns'),
    ...app('kube-system/bystander', 1),
    ...app('kube-flannel/flannel', 1),
  ];
  const subjects = [
    nameObject('Pod', 'default', 'shop-8'),
    nameObject('ReplicaSet', 'kube-flannel', 'flannel'),
    nameObject('Service', 'default', 'shop'),
    nameObject('ConfigMap', 'kube-system', 'coredns'),
  ];
  for (const view of ['apps', 'objects', 'inside'] as const) {
    await showIn(panel, view, objects);
    for (const { apiVersion, kind, namespace = '', name } of subjects) {
      await post(point({ about: { apiVersion, kind, namespace, name }, step: name }));
      await settle(page);
      assert.match(await subjectInView(page), new RegExp(name), `${kind} ${name} in ${view}`);
    }
    assert.equal(await page.getByText(/bystander|flannel/).count(), 0, `other system apps in ${view}`);
    const count = view === 'apps' ? 11 : 9;
    assert.match((await page.locator('span.summary').textContent()) ?? '', new RegExp(`of ${count} pods`), view);
  }
}

async function checkContents(panel: GraphPage): Promise<void> {
  const { page, post } = panel;
  const data = { colour: 'teal', file: 'a long line\n'.repeat(9000) };
  const secret = sample('Secret/default/db', { data: { password: 'c2VjcmV0' } });
  const shown = async () => {
    await settle(page);
    const markup = await page.locator('.ob-pane').innerHTML();
    return ['colour: teal', 'emptyDir cache', 'revision 7', 'nginx', 'c2VjcmV0'].filter((text) =>
      markup.includes(text),
    );
  };
  await post(point({}));
  await showIn(panel, 'objects', [two, ...app('default/shop', 1), sample('ConfigMap/default/look', { data }), secret]);
  assert.deepEqual(await shown(), ['colour: teal', 'emptyDir cache', 'revision 7', 'nginx']);
  assert.ok((await page.locator('.ob-pane').innerHTML()).length < data.file.length / 4);
  assert.deepEqual(await findFlaws(page), []);
}

async function checkContainerCounts(panel: GraphPage): Promise<void> {
  const { page, post } = panel;
  const object = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'two' };
  const warning = {
    id: 'other',
    class: 'cause',
    health: 'warning',
    object,
    sentence: 'No file.',
    short: 'no file',
    fixes: [],
  } as const;
  await post({ type: 'reasons', reasons: [warning], problemCount: 1 });
  await showIn(panel, 'objects', [two]);
  assert.deepEqual(await page.locator('.ob-container').allTextContents(), ['inithelper', 'containerweb']);
  assert.deepEqual(await findFlaws(page), []);

  await showIn(panel, 'apps', [two]);
  await page.locator('.pod.close').waitFor();
  for (const selector of [
    '.pod.card[title*="2 containers"]',
    '.pod.chip[title*="2 containers"]',
    '.pod.mark.several',
  ]) {
    await page.locator('.view-menu').click();
    await page.getByRole('menuitem', { name: 'Fewer details' }).click();
    await page.locator(selector).waitFor();
  }
}
