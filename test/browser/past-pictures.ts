import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import type { Message } from '../../src/base/index.ts';
import { root } from '../../scripts/root.ts';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import type { GraphHostMessage, GraphMoment, GraphStory } from '../../src/editor/protocol/index.ts';
import { gatherRecords, type Story, tellStory } from '../../src/editor/traces/index.ts';
import { deployments, webDeployment } from '../editor/traces/web-deployment.ts';
import { bootSimulatedLab } from '../support/simulated-lab.ts';
import { openGraphPage } from './graph-page.ts';
import { graphScenes } from './graph-scenes.ts';
import type { Walk } from '../support/window/walk.ts';
import { settle } from './objects-page.ts';

/*
 * Takes pictures of the time line and of “Follow a request” in all themes, and uses both with keys and pointer.
 * The pictures are in test/browser/screens/past.
 */
const folder = path.join(root, 'test', 'browser', 'screens', 'past');
const startMs = Date.UTC(2026, 0, 1, 14, 5);
/** In virtual time everything happens at once, so the pictures get the times of a real lab. */
const times: Readonly<Record<string, number>> = {
  send: 0,
  authentication: 0.3,
  authorization: 0.4,
  admission: 0.9,
  store: 2.1,
  replicaset: 3.4,
  pods: 5,
  schedule: 7.8,
  start: 9.6,
  ready: 1240,
  endpoints: 1243,
};

/** A short history with changes and trouble. */
export const moments: readonly GraphMoment[] = (
  [
    [0, 'start', 0, ''],
    [4, 'change', 0, 'apply kubia-rc.yaml'],
    [5, 'progress', 1, ''],
    [20, 'change', 1, 'scale kubia'],
    [21, 'progress', 3, ''],
    [40, 'change', 3, 'apply guestbook.yaml'],
    [41, 'progress', 5, ''],
    [42, 'progress', 8, ''],
    [60, 'trouble', 7, 'kubia-45hv7 crashed'],
    [62, 'progress', 8, ''],
    [75, 'change', 8, 'apply broken.yaml'],
    [76, 'trouble', 8, 'no image for broken-x7'],
  ] as const
).map(([seconds, type, readyPods, text], index) => ({
  revision: String(100 + 10 * index),
  timeMs: startMs + seconds * 1000,
  type,
  readyPods,
  text,
}));

/** The story of a Deployment in a simulated cluster, as the extension sends it. */
export async function recordStory(): Promise<(strings: Readonly<Record<string, string>>) => GraphStory> {
  const cluster = await bootSimulatedLab({ nodes: 3 });
  const { metadata } = await cluster.send<KubernetesObject>({
    verb: 'create',
    ...deployments,
    body: webDeployment(3),
    command: 'kubectl create deployment',
  });
  await cluster.world.clock.advance(60_000);
  const records = await gatherRecords({ request: cluster.send }, metadata.resourceVersion ?? '');
  assert.ok(records !== undefined);
  const told: Story = tellStory(records);
  return (strings) => {
    const say = ({ text, values = [] }: Message) =>
      (strings[text] ?? text).replace(/\{(\d)\}/g, (_, index: string) => String(values[Number(index)]));
    const phase = (text: string, fromMs: number, toMs: number) => ({
      label: say({ text, values: [`${toMs - fromMs} ms`] }),
      fromMs,
      toMs,
    });
    return {
      type: 'story',
      revision: '150',
      story: {
        command: say(told.origin),
        summary: say({ text: told.summary.text, values: ['1.24 s', '10 ms'] }),
        phases: [
          { ...phase('control plane {0}', 0, 10), isControlPlane: true },
          phase('pull the image {0}', 10, 830),
          phase('start, until ready {0}', 830, 1240),
        ],
        stops: told.stops.map((stop) => ({
          ...stop,
          atMs: times[stop.id] ?? 0,
          title: say(stop.title),
          line: say(stop.line),
          heading: say(stop.heading),
          text: say(stop.text),
        })),
        answeredMs: 2.6,
        answered: say({
          text: '{0}: the response arrives. Nothing runs yet; the rest happens without you.',
          values: ['2.6 ms'],
        }),
      },
    };
  };
}

export async function pastPicturesWalk({ browser, step }: Walk): Promise<void> {
  await step('the time line and “Follow a request” work in all themes and sizes', () => takePictures(browser));
}

async function takePictures(browser: Browser): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const korean = JSON.parse(readFileSync(path.join(root, 'media', 'l10n', 'bundle.l10n.ko.json'), 'utf8')) as Record<
    string,
    string
  >;
  const story = await recordStory();
  for (const width of [520, 1040])
    for (const theme of ['dark', 'light', 'high-contrast'] as const) {
      const language = theme === 'light' ? 'ko' : 'en';
      const panel = await openGraphPage(browser, { width, height: 760, theme, language });
      const { page } = panel;
      const picture = (name: string) =>
        page.screenshot({ path: path.join(folder, `${name}-${width}-${theme}.png`), animations: 'disabled' });
      const scene = graphScenes['fourteen']?.();
      assert.ok(scene !== undefined);
      await panel.show(scene);
      await panel.post({ type: 'moments', reset: true, moments });
      await settle(page);
      await picture('now');

      const lastSent = async () => (await panel.sent()).at(-1);
      const answer = (revision: string): GraphHostMessage => ({
        type: 'past',
        revision,
        reset: true,
        items: scene.items.slice(0, -4),
        more: false,
      });
      await page.keyboard.press(',');
      assert.deepEqual(await lastSent(), { type: 'look', revision: '210' });
      await page.keyboard.press(',');
      await page.keyboard.press(',');
      await page.keyboard.press(',');
      await panel.post(answer('210')); // the user has gone on: only the last one is asked for
      assert.deepEqual(await lastSent(), { type: 'look', revision: '180' });
      await panel.post(answer('180'));
      await settle(page);
      const slider = page.locator('[role=slider]');
      assert.match((await slider.getAttribute('aria-valuetext')) ?? '', /^\d\d:\d\d:\d\d, kubia-45hv7 crashed$/);
      assert.equal(await page.locator('.past').isVisible(), true);
      await picture('past');
      await page.keyboard.press('Escape');
      assert.equal(await page.locator('.past').isVisible(), false);

      await panel.post({ type: 'showStory', revision: '150' });
      assert.deepEqual(await lastSent(), { type: 'follow', revision: '150' });
      await panel.post(story(language === 'ko' ? korean : {}));
      await settle(page);
      await picture('request');
      const chosen = page.locator('.stop[aria-expanded=true]');
      await chosen.focus();
      await page.keyboard.press('ArrowUp');
      assert.equal(await chosen.getAttribute('data-id'), 'pods');
      assert.deepEqual(panel.problems, []);
      await page.context().close();
    }
}
