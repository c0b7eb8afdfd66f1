import * as vscode from 'vscode';
import { say } from '../../../../base/index.ts';
import { type ObjectRef, requestsPerSecondMax, type Service } from '../../../../kubernetes/api/index.ts';
import type { Followed } from '../../cluster/connection/follow-session.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { askText } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { tell } from '../../ui/short-notices.ts';
import {
  type Load,
  type LoadTally,
  loadPodOf,
  loadUnderWayMax,
  originOfService,
  startLoad,
  startLoadLoop,
  stopLoad,
} from './service-load.ts';

/** Enough for an autoscaler to notice even nginx, which needs half a millisecond for a request. */
const defaultPerSecond = 100;
const redrawMs = 500;

/** *Start or Stop Load* for a Service. Resolves when the load has started or stopped. */
export async function switchLoad(chosen: Followed, session: ClusterSession, ref: ObjectRef): Promise<void> {
  const service = (await session.get(ref)) as Service;
  if (await stopLoad(session.client, service)) return tell(t('The load on {0} has stopped.', ref.name));
  const origin = originOfService(service);
  if (origin === undefined) return tell(t('{0} has no TCP port.', ref.name));
  const load = await askForLoad(ref.name, origin);
  if (load === undefined) return;

  if (session.other === undefined) return showLoad(chosen, session, ref, service, load);
  await startLoadLoop(session.client, service, load);
  tell(t('The pod {0} sends requests to {1}. Run the same command to stop it.', loadPodOf(service), ref.name));
}

async function askForLoad(name: string, origin: string): Promise<Load | undefined> {
  const title = t('Load on {0}', name);
  const path = await askText({
    title,
    prompt: t('The path to request'),
    value: '/',
    validateInput: (text) => (text.startsWith('/') ? undefined : t('A path begins with /')),
  });
  if (path === undefined) return undefined;

  const isRate = (text: string): boolean => /^[1-9]\d*$/.test(text) && Number(text) <= requestsPerSecondMax;
  const rate = await askText({
    title,
    prompt: t('Requests per second'),
    value: String(defaultPerSecond),
    validateInput: (text) => (isRate(text) ? undefined : t('A number from 1 to {0}', requestsPerSecondMax)),
  });
  return rate === undefined ? undefined : { url: new URL(origin + path).href, perSecond: Number(rate) };
}

/** Starts a load, and counts its requests in the status bar until it ends. Its first failure gets a warning. */
async function showLoad(
  chosen: Followed,
  session: ClusterSession,
  ref: ObjectRef,
  service: Service,
  load: Load,
): Promise<void> {
  let tally: LoadTally = { succeeded: 0, failed: 0 };
  // Without its lab, the load has ended already.
  const stop = (): Promise<unknown> => stopLoad(session.client, service).catch(() => undefined);
  const warn = async (failure: string): Promise<void> => {
    if (await showWarning(t('The request for {0} failed ({1}).', load.url, failure), t('Stop'))) await stop();
  };
  const traffic = await startLoad(session, service, load, (next) => {
    if (tally.failure === undefined && next.failure !== undefined) void warn(say(next.failure, t));
    tally = next;
  });

  const id = `drydock.load.${ref.namespace}.${ref.name}`;
  const item = vscode.window.createStatusBarItem(id, vscode.StatusBarAlignment.Left);
  item.name = t('Load on {0}', ref.name);
  item.command = { command: 'drydock.load', title: t('Stop'), arguments: [{ ref }] };
  const about = t(
    '{0} requests per second to {1}, and fewer while {2} wait for an answer. Click to stop.',
    load.perSecond,
    load.url,
    loadUnderWayMax,
  );
  let shown = tally;
  const draw = (): void => {
    const isFailing = tally.failed > shown.failed;
    const failure = tally.failure && t('Last failure: {0}.', say(tally.failure, t));
    item.text = `$(pulse) ${t('{0}: {1} succeeded, {2} failed', ref.name, tally.succeeded, tally.failed)}`;
    item.tooltip = [about, failure ?? []].flat().join('\n');
    if (isFailing || tally.succeeded > shown.succeeded)
      item.backgroundColor = isFailing ? new vscode.ThemeColor('statusBarItem.warningBackground') : undefined;
    shown = tally;
  };
  draw();
  item.show();

  const timer = setInterval(draw, redrawMs);
  // The item's command acts on the chosen cluster.
  const leaving = chosen.onDidChange(() => chosen.session === session || void stop());
  const remove = (): void => {
    leaving.dispose();
    clearInterval(timer);
    item.dispose();
  };
  // Other notices tell of a lab that has stopped.
  traffic.ended.then(remove, remove);
}
