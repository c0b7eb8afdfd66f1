import assert from 'node:assert/strict';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import type { EntryItem, MessageItem } from '../../src/editor/graph/index.ts';
import { memberRef } from '../../src/why/index.ts';
import { type MemberChange, membersWith } from '../editor/graph/members.ts';
import { openGraphPage, releasePage } from './graph-page.ts';
import { screens } from '../support/window/walk.ts';

const leader: MemberChange = { role: 'Leader', votedFor: 'etcd-1' };
const voter: MemberChange = { votedFor: 'etcd-1' };
const scenes: Readonly<Record<string, readonly MemberChange[]>> = {
  one: [leader],
  three: [leader, voter, { links: [{ peer: 'etcd-1', delay: '300ms' }], diskDelay: '500ms' }],
  five: [leader, voter, voter, { state: 'Paused' }, { links: [{ peer: 'etcd-1', lossPercent: 100 }] }],
  outage: [{ reachable: false }, { state: 'Stopped' }, { state: 'Stopped' }],
};
const entries: readonly EntryItem[] = Array.from({ length: 24 }, (_, at) => ({
  index: 800 + at,
  term: 2,
  ...(at === 12 ? { text: 'create deployments/web', command: 'kubectl apply' } : { text: 'update leases/node-1' }),
  holders: ['etcd-1', 'etcd-2', 'etcd-3'].slice(0, at < 12 ? 3 : at < 22 ? 2 : 1),
  isCommitted: at < 22,
}));
const messages: readonly MessageItem[] = [
  { from: 'etcd-1', to: 'etcd-2', topic: 'append', delayMs: 0, isLost: false },
  { from: 'etcd-1', to: 'etcd-3', topic: 'heartbeat', delayMs: 0, isLost: false },
];

/** Takes pictures of the Raft view in all themes and sizes, into screens/raft. Nothing may be wider than its place. */
export async function takeRaftPictures(browser: Browser): Promise<void> {
  for (const look of [
    { width: 1040, height: 640, theme: 'dark', language: 'en' },
    { width: 540, height: 520, theme: 'light', language: 'ko' },
    { width: 440, height: 640, theme: 'high-contrast', language: 'en' },
  ] as const) {
    const { page, post, show, sent, problems } = await openGraphPage(browser, look);
    const isStill = look.theme === 'high-contrast';
    if (isStill) await page.emulateMedia({ reducedMotion: 'reduce' });
    await show({ items: [] });
    await post({ type: 'select', ref: memberRef('etcd-1') });
    for (const [name, changes] of Object.entries(scenes)) {
      await post({ type: 'members', members: membersWith(...changes), wanted: changes.length });
      await page.locator(`.raft .member:last-child[aria-label=etcd-${changes.length}]`).waitFor();
      if (changes.length > 1) await post({ type: 'raft', entries, messages });
      if (changes.length > 1) await page.locator('.raft .own').waitFor();
      await page.screenshot({ path: path.join(screens, 'raft', `${name}-${look.theme}.png`) });
      if (isStill) assert.equal(await page.locator('.raft .message').count(), 0);
      const tooWide = await page.evaluate(
        "[...document.querySelectorAll('.raft :is(.member, .server, .copy, .tiers)')].filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent)",
      );
      assert.deepEqual(tooWide, []);
    }
    await page.locator('.raft .story .action').press('Enter');
    await page.locator('[data-view=apps]').click();
    await page.locator('.planes .story.error').waitFor();
    await page.screenshot({ path: path.join(screens, 'raft', `graph-${look.theme}.png`) });
    const lost = membersWith({}, { state: 'Stopped' }, { state: 'Stopped' });
    await page.locator('.planes .story .action').waitFor();
    await post({ type: 'members', members: lost, wanted: 3, hidesRepair: true });
    await page.locator('.planes .story .action').waitFor({ state: 'detached' });
    const all = await sent();
    assert.ok(all.some(({ type }) => type === 'raftDrawn'));
    assert.deepEqual(all.filter(({ type }) => type !== 'raftDrawn').slice(1), [
      { type: 'watchRaft', isOpen: true },
      { type: 'takeOffer', what: 'repair' },
      { type: 'watchRaft', isOpen: false },
    ]);
    assert.deepEqual(problems, []);
    await releasePage(page);
  }
}
