import * as vscode from 'vscode';
import { type Disposable, toDisposable } from '../../../base/index.ts';
import { realClock } from '../../../platform/real/clock.ts';
import { t } from '../../extension/ui/l10n.ts';
import { showInformation } from '../../extension/ui/notifications.ts';
import { callPage } from '../call-page.ts';
import { noteCacheState } from './downloads.ts';
import type { CacheState } from './protocol.ts';

/** If the extension has loaded nothing for so long, the first app runs, or the visitor reads. */
const idleMs = 3000;
const retryMs = 10_000;

let item: vscode.StatusBarItem | undefined;

/** Has the page download the rest of the site once the visitor is idle. The status bar says how that stands. */
export function fillCacheWhenIdle(state: CacheState): Disposable {
  noteCacheState(state);
  const stopping = new AbortController();
  if (state === 'incomplete') void fill(stopping.signal);
  if (state === 'complete') showComplete();
  return toDisposable(() => {
    stopping.abort();
    item?.dispose();
  });
}

/** Deletes the cache, because the learner's work needs its room. Resolves with false if there was none. */
export async function dropCache(): Promise<boolean> {
  noteCacheState('off');
  item?.hide();
  const hadCache = await callPage('dropCache');
  if (hadCache)
    void showInformation(
      t('Your work needs the room in this browser, so Drydock has deleted its offline copy. It now needs the network.'),
      t('Close'),
    );
  return hadCache;
}

async function fill(signal: AbortSignal): Promise<void> {
  await untilIdle(signal);
  if (signal.aborted) return;
  show(
    `$(cloud-download) ${t('Needs the network')}`,
    t('Drydock is downloading its remaining parts. Until then, it needs the network.'),
  );

  const tryToFill = () => callPage('fillCache').catch((): CacheState => 'incomplete');
  let state = await tryToFill();
  while (state === 'incomplete') {
    await realClock.sleep(retryMs, signal);
    if (signal.aborted) return;
    state = await tryToFill();
  }
  noteCacheState(state);
  if (state === 'off') item?.hide();
  else showComplete();
}

function showComplete(): void {
  show(`$(check) ${t('Works offline')}`, t('This address now opens in this browser without a network.'));
}

function show(text: string, tooltip: string): void {
  item ??= vscode.window.createStatusBarItem('drydock.offline', vscode.StatusBarAlignment.Right);
  Object.assign(item, { name: t('Offline use'), text, tooltip, accessibilityInformation: { label: tooltip } });
  item.show();
}

async function untilIdle(signal: AbortSignal): Promise<void> {
  let hasLoaded = true;
  const observer = new PerformanceObserver(() => (hasLoaded = true));
  observer.observe({ type: 'resource' });
  while (hasLoaded) {
    hasLoaded = false;
    await realClock.sleep(idleMs, signal);
  }
  observer.disconnect();
}
