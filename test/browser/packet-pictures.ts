import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { until } from '../../scripts/lesson/until.ts';
import { root } from '../../scripts/root.ts';
import { apiVersionOf, type KubernetesObject, type ResourceRef, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { withParticles } from '../../src/base/index.ts';
import { toGraphPacket } from '../../src/editor/extension/views/why/graph-packet.ts';
import { type GraphItem, toGraphItem } from '../../src/editor/graph/index.ts';
import { startPacketScene } from '../editor/traces/packet-scene.ts';
import { sampleOf } from '../long/sample.ts';
import { openGraphPage, releasePage, themeNames } from './graph-page.ts';

/*
 * Takes pictures of NetworkPolicies and of “Follow a packet” in all themes, and uses the keys.
 * The pictures are in test/browser/screens/packet.
 */
const folder = path.join(root, 'test', 'browser', 'screens', 'packet');

/** Draws each size in a sample of the themes. */
export async function takePacketPictures(browser: Browser): Promise<void> {
  const scene = await startPacketScene();
  await scene.client.resource(resourceRefs.TrafficFlow).list();
  for (const [name, node] of Object.entries({ customer: 'node-1', stranger: 'node-3' })) {
    const command = ['curl', '-m', '1', '10.96.0.50:8080'];
    void scene.cluster.kubelets.connect(node)?.exec({ namespace: 'default', name }, 'main', command, { tty: false });
    // The program is loaded in real time.
    const hasFlow = async (): Promise<boolean> => {
      await scene.world.clock.advance(100);
      const flows = await scene.client.resource(resourceRefs.TrafficFlow).list();
      return flows.items.some(({ spec }) => spec.source.name === name);
    };
    await until(() => `there is no traffic from ${name}`, hasFlow);
    await scene.world.clock.advance(2000);
  }
  const items: GraphItem[] = [];
  for (const kind of ['Node', 'Pod', 'Service', 'EndpointSlice', 'NetworkPolicy', 'TrafficFlow'] as const) {
    const ref: ResourceRef<KubernetesObject> = resourceRefs[kind];
    const list = await scene.client.resource(ref).list();
    items.push(...list.items.map((object) => toGraphItem(object, apiVersionOf(ref), kind, false)));
  }
  const traces = {
    arrives: await scene.ask({ from: { pod: 'customer' }, to: { service: 'web' } }),
    neighbour: await scene.ask({ from: { pod: 'customer' }, to: { service: 'cache' } }),
    dropped: await scene.ask({ from: { pod: 'stranger' }, to: { service: 'web' } }),
  };

  mkdirSync(folder, { recursive: true });
  const korean = JSON.parse(readFileSync(path.join(root, 'media/l10n/bundle.l10n.ko.json'), 'utf8')) as Record<
    string,
    string
  >;
  // The first is beside a lesson, above a terminal.
  const sizes = [
    [540, 475],
    [520, 760],
    [1040, 760],
  ] as const;
  for (const theme of sampleOf('themes of a packet', themeNames, 1))
    for (const [width, height] of sizes) {
      const language = theme === 'light' ? 'ko' : 'en';
      const t = (text: string, ...values: readonly unknown[]) =>
        ((language === 'ko' && korean[text]) || text).replace(/\{(\d)\}/g, (_, at: string) =>
          String(values[Number(at)]),
        );
      const panel = await openGraphPage(browser, { width, height, theme, language });
      const { page } = panel;
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const picture = (name: string) => page.screenshot({ path: path.join(folder, `${name}-${width}-${theme}.png`) });
      await panel.show({ items });
      await page.locator('.calls .cross').waitFor({ state: 'attached' });
      await picture('policies');
      const pod = page.locator('.pod', { hasText: 'web' }); // in the last row
      await pod.click();
      await picture('box');
      const [box, grid] = [await page.locator('.box').boundingBox(), await page.locator('.grid').boundingBox()];
      assert.ok(box && grid && box.y + box.height <= grid.y + grid.height, 'the box of a pod is in view');
      await pod.click();
      for (const [name, trace] of Object.entries(traces)) {
        const packet = toGraphPacket(trace, (text, ...values) => withParticles(t(text, ...values)));
        await panel.post(packet);
        await page.locator('.packet h2', { hasText: packet.title }).waitFor();
        for (const key of ['Home', 'ArrowDown']) await page.keyboard.press(key);
        assert.equal(await page.locator('.hop[aria-current=step] b').textContent(), packet.stops[1]?.title);
        await picture(name);
        assert.ok(((await page.locator('.packet ol').boundingBox())?.height ?? 0) >= 170, 'the stops have room');
      }
      const sender = items.find(({ kind, name }) => kind === 'Pod' && name === 'stranger')?.uid ?? '';
      for (const close of [
        () => page.keyboard.press('Escape'),
        () => panel.post({ type: 'point', marks: [], apps: [], lesson: 'next' }),
        () => panel.post({ type: 'objects', reset: false, upserted: [], deleted: [sender], more: false }),
      ]) {
        await panel.post(toGraphPacket(traces.dropped, t));
        await page.locator('.packet').waitFor();
        await close();
        await page.locator('.packet').waitFor({ state: 'hidden' });
        await page.locator('.packet-line').waitFor({ state: 'hidden' });
      }
      assert.deepEqual(panel.problems, []);
      await releasePage(page);
    }
}
