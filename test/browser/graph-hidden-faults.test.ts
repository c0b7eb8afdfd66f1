// @module-tag browser-only
import assert from 'node:assert/strict';
import path from 'node:path';
import type { GraphItem } from '../../src/editor/graph/index.ts';
import type { GraphHostMessage, GraphPoint, GraphView } from '../../src/editor/protocol/index.ts';
import type { Fault } from '../../src/kubernetes/api/index.ts';
import { it } from '../support/window/fixture.ts';
import { screens } from '../support/window/walk.ts';
import { type GraphPage, openGraphPage } from './graph-page.ts';
import type { GraphScene } from './graph-scenes.ts';
import { layoutProblems } from './inside-pictures.ts';
import { applyWeb, fault, faultsScene, record, threePlanes } from './inside-scenes.ts';
import { settle } from './objects-page.ts';

const node = 'node-2';
const faults: readonly Fault['spec'][] = [
  { type: 'ComponentStopped', component: 'kube-scheduler' },
  { type: 'ComponentStopped', component: 'kube-controller-manager' },
  { type: 'ComponentStopped', component: 'kubelet', node },
  { type: 'ComponentStopped', component: 'kube-proxy', node },
  { type: 'NodeStopped', node },
  { type: 'NetworkCut', node },
  { type: 'NetworkCut', node, peer: 'node-3' },
  { type: 'NetworkSlow', node, latency: '1s' },
  { type: 'CPUPressure', node },
  { type: 'MemoryPressure', node },
  { type: 'DiskPressure', node },
  { type: 'PIDPressure', node },
];
const views: readonly GraphView[] = ['apps', 'inside', 'etcd'];
const noReasons: GraphHostMessage = { type: 'reasons', reasons: [], problemCount: 0 };
const noMembers: GraphHostMessage = { type: 'members', members: [], wanted: 1 };

it('while faults are hidden, a broken cluster looks like a healthy one, and says so', async ({ browser, steps }) => {
  const { step } = steps;
  const panel = await openGraphPage(browser, { width: 810, height: 380 });
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
  const healthy = await record(3, applyWeb(3));
  const components = await componentsOf(panel, healthy);

  const compare = async (broken: GraphScene) => {
    const twin = { items: healthyTwinOf(broken, healthy) };
    assert.notDeepEqual(await pictureOf(panel, broken, false), await pictureOf(panel, twin, false));
    assert.deepEqual(await pictureOf(panel, broken, true), await pictureOf(panel, twin, true));
    assert.deepEqual(await componentsOf(panel, broken), components);
  };
  for (const spec of faults)
    await step(Object.values(spec).join(' '), async () => {
      // After 60 seconds, the cluster has noticed a silent node.
      const { items } = await record(3, applyWeb(3), [fault('cause', spec)], [], []);
      assert.ok(items.some(({ kind }) => kind === 'Fault'));
      await compare({ items });
    });
  await step('a broken manifest', () => compare({ items: healthy.items, more: [down('kube-scheduler')] }));
  await step('a stopped member of etcd', () => compare({ items: healthy.items, more: [threePlanes()] }));
  await step('a replay, which would show who has acted', () => compare(healthy));

  await step('otherwise, etcd is not drawn as working while its static pod is down', async () => {
    await show(panel, { items: healthy.items, more: [threePlanes(), down('etcd')] }, false, 'etcd');
    assert.equal(await panel.page.locator('.raft').innerText(), 'etcd does not run.');
  });

  await step('each tab says that it hides something', async () => {
    const scene = await faultsScene();
    const [apps, inside, etcd] = await pictureOf(panel, scene, true);
    assert.match(apps ?? '', /Faults are hidden/);
    assert.match(inside ?? '', /Controllers: state hidden/);
    assert.match(etcd ?? '', /states of etcd’s members are hidden/);
    for (const look of [
      { width: 810, height: 380, language: 'ko', theme: 'dark' },
      { width: 520, height: 400, language: 'en', theme: 'light' },
    ] as const) {
      await panel.change(look);
      for (const view of views) {
        await show(panel, scene, true, view);
        if (view === 'inside') assert.deepEqual(await layoutProblems(panel.page), []);
        await panel.page.screenshot({ path: path.join(screens, `hidden-faults-${view}-${look.language}.png`) });
      }
    }
  });
  assert.deepEqual(panel.problems, []);
});

/** The healthy cluster, with the pods and the nodes' STATUS of the broken one. */
function healthyTwinOf(broken: GraphScene, healthy: GraphScene): readonly GraphItem[] {
  return broken.items.flatMap((item): readonly GraphItem[] => {
    if (item.kind === 'Fault') return [];
    if (item.kind !== 'Node') return [item];
    const twin = healthy.items.find(({ kind, name }) => kind === 'Node' && name === item.name);
    assert.ok(twin?.kind === 'Node');
    return [{ ...twin, state: item.state }];
  });
}

const down = (component: string): GraphHostMessage => ({
  type: 'reasons',
  problemCount: 0,
  reasons: [
    {
      id: 'hidden-cause',
      health: 'none',
      isAdvice: true,
      object: { apiVersion: 'v1', kind: 'Node', name: 'node-1' },
      sentence: '',
      short: '',
      fixes: [],
      down: [component],
    },
  ],
});

async function show(panel: GraphPage, scene: GraphScene, hidesFaults: boolean, view: GraphView): Promise<void> {
  const point: GraphPoint = { type: 'point', marks: [], apps: [], hidesFaults };
  const abilities: GraphHostMessage = { type: 'abilities', canBreak: true, canHurry: true };
  const noReplay: GraphHostMessage = { type: 'replay', replay: undefined, isFresh: false };
  await panel.show({ ...scene, more: [noReasons, noMembers, noReplay, abilities, ...(scene.more ?? []), point] });
  await panel.post({ type: 'showView', view });
  await settle(panel.page);
}

/** For each tab, the markup of all that is visible and speaks of nodes or components. */
async function pictureOf(panel: GraphPage, scene: GraphScene, hidesFaults: boolean): Promise<readonly string[]> {
  const pictures: string[] = [];
  for (const view of views) {
    await show(panel, scene, hidesFaults, view);
    pictures.push(await markupOf(panel, ':is(.heads, .notice, .inside-view, .raft > *):visible'));
  }
  return pictures;
}

/** The boxes and wires of *Inside* while faults are hidden, and the same as text. */
async function componentsOf(panel: GraphPage, scene: GraphScene): Promise<readonly string[]> {
  const { page } = panel;
  await show(panel, scene, true, 'inside');
  const drawn = await markupOf(panel, '.plane-label, .part, .inside-wire');
  await page.locator('[data-do=text]').click();
  const lines = await page.locator('.text-form li').allInnerTexts();
  await page.locator('[data-do=text]').click();
  return [drawn, ...lines.filter((line) => !line.startsWith('Pod '))];
}

const markupOf = ({ page }: GraphPage, selector: string): Promise<string> =>
  page.locator(selector).evaluateAll((all) => all.map(({ outerHTML }) => outerHTML).join('\n'));
