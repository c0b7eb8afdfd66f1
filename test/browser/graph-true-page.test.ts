// @module-tag rest
// @module-tag browser-only
// @module-tag also-long
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { launchChromium } from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import type { Claims, Tab } from '../../scripts/lesson/true-graph/claims.ts';
import { Oracle } from '../../scripts/lesson/true-graph/oracle.ts';
import { type Level, levels } from '../../src/editor/graph/index.ts';
import { readManifestDocuments } from '../../src/formats/index.ts';
import { buildCluster, inNewLab } from '../editor/graph/true-graph/build-cluster.ts';
import { type GeneratedCluster, generateCluster, type Manifest } from '../editor/graph/true-graph/generate-cluster.ts';
import { everyNth, seedsOf } from '../support/gate-sample.ts';
import { buildProgram } from '../support/program.ts';
import { type GraphPage, openGraphPage } from './graph-page.ts';
import { readApps, readRows, type Rows } from './true-page/read-apps.ts';
import { readObjects } from './true-page/read-objects.ts';
import { type Recording, recordFeeds } from './true-page/record-feeds.ts';
import { compareSentences } from './true-page/sentences.ts';
import { chooseLevel, roomySize, showApps, showObjects } from './true-page/show-view.ts';

type Scene = Recording<Readonly<Record<Tab, Claims>>>;
type View = Level | 'objects';

const testdata = path.join(root, 'test', 'editor', 'graph', 'true-graph', 'testdata');
const clusters = new Map<string, GeneratedCluster>();
for (const file of readdirSync(testdata)) {
  const manifests = [...readManifestDocuments(readFileSync(path.join(testdata, file), 'utf8'))] as Manifest[];
  clusters.set(file, { manifests, changes: [] });
}
for (const seed of seedsOf(1, 12).map((index) => index + 1))
  clusters.set(`the generated cluster ${seed}`, generateCluster(seed));

const scenes = new Map<string, Scene>();
let browser: Browser;
let panel: GraphPage;

beforeAll(async () => {
  const program = await buildProgram();
  for (const [name, cluster] of clusters)
    await inNewLab(program, async (session) => {
      await buildCluster(session, cluster);
      const oracle = new Oracle(session, { asksServer: true });
      await oracle.listed;
      scenes.set(name, await recordFeeds(session, () => oracle.read()).finally(() => oracle.dispose()));
    });
  browser = await launchChromium();
  panel = await openGraphPage(browser, roomySize);
  await panel.page.emulateMedia({ reducedMotion: 'reduce' });
}, 600_000);
afterAll(() => browser?.close());

/** The languages take turns. The long suite draws each cluster in both. */
const cases = [...clusters.keys()].flatMap((name, index) => {
  const languages = index % 2 === 0 ? (['en', 'ko'] as const) : (['ko', 'en'] as const);
  return everyNth(2, languages).map((language) => ({ name, language }));
});

it.each(cases)('the page shows exactly what is true of $name, in $language', async ({ name, language }) => {
  expect(await findDifferences(name, language)).toEqual([]);
  expect(panel.problems).toEqual([]);
});

it('finds the line that a renderer drops', async () => {
  const dropFirstLine = `document.querySelector('.row > svg .rail:not([d=""]), .ob-requests.ob-fine .ob-stroke')?.remove();
    document.querySelector('.ob-requests.ob-fine .ob-stroke')?.remove()`;
  const differences = await findDifferences('service-of-one-pod.yaml', 'en', () => panel.page.evaluate(dropFirstLine));
  const views = differences.filter((text) => /missing: .*(joins|→)/.test(text)).map((text) => text.split(':')[0]);
  expect([...new Set(views)]).toEqual(['close', 'card', 'chip', 'objects']);
});

/** Shows each level of *Apps*, and then *Objects*. `spoil` changes the page before it is read. */
async function findDifferences(name: string, language: 'en' | 'ko', spoil?: () => Promise<unknown>): Promise<string[]> {
  const { messages, truth } = scenes.get(name) as Scene;
  const { page } = panel;
  const differences: string[] = [];
  let rows: Rows = [];
  await showApps(panel, messages, language);
  for (const view of [...levels, 'objects'] satisfies View[]) {
    await (view === 'objects' ? showObjects(panel) : chooseLevel(page, view));
    await spoil?.();
    if (view === 'card') rows = await readRows(page);
    const sentences = await (view === 'objects'
      ? readObjects(page, truth.objects)
      : readApps(page, view, truth.apps, rows));
    // Without a running pod, the coarse levels may have nothing to say.
    const mustClaim = view === 'objects' || truth.apps.pods.some(({ status }) => status === 'Running');
    if (mustClaim) expect(sentences.claimed).not.toEqual([]);
    differences.push(...compareSentences(sentences).map((text) => `${view}: ${text}`));
  }
  return differences;
}
