import type { FaultItem } from '../../src/graph/index.ts';
import type { ClusterState, GraphPanelMessage, TrustNotice } from '../../src/protocol/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { actionButton } from './action-button.ts';

type Post = (message: GraphPanelMessage) => void;

/** True while the page shows a cluster that is not the lab. */
export const isOtherCluster = (): boolean => document.body.classList.contains('other-cluster');

/** Fills the line that says that programs wait for the user's trust. */
export function showTrust(root: HTMLElement, notice: TrustNotice | undefined, post: Post): void {
  root.hidden = notice === undefined;
  if (notice === undefined) return;
  const button = actionButton('secondary', notice.button, () => post({ type: 'trustFolder' }));
  root.replaceChildren(element('span', {}, notice.text), button);
}

/** Fills the line about a cluster that does not run. */
export function showState(root: HTMLElement, state: ClusterState, message: string | undefined, post: Post): void {
  const texts: Readonly<Record<ClusterState, string>> = {
    stopped: translate('The cluster is stopped.'),
    starting: isOtherCluster() ? translate('Connecting …') : translate('The cluster is starting …'),
    running: '',
    lost: translate('The cluster has stopped and is being restarted …'),
    stopping: translate('The cluster is stopping …'),
  };
  const text = message ?? texts[state];
  root.hidden = text === '';
  root.replaceChildren(element('span', {}, text));
  const start = isOtherCluster() ? translate('Try Again') : translate('Start cluster');
  if (state === 'stopped') root.append(actionButton('primary', start, () => post({ type: 'startCluster' })));
}

/** Fills the row that stands for the user's first app. If a welcome page guides the user, it offers nothing itself. */
export function showFirstSteps(root: HTMLElement, isGuided: boolean, post: Post): void {
  root.replaceChildren(element('p', {}, translate('Your app will appear in this row.')));
  if (isGuided) return;
  root.append(
    actionButton('primary', translate('Open a lesson'), () => post({ type: 'begin', with: 'openLesson' })),
    actionButton('secondary', translate('New manifest'), () => post({ type: 'begin', with: 'newManifest' })),
  );
}

/** Fills the line about faults that have no place in the graph: stopped parts of the control plane. */
export function showFaults(root: HTMLElement, faults: readonly FaultItem[], post: Post): void {
  const stopped = faults.filter(({ type, node }) => type === 'ComponentStopped' && node === undefined);
  const now = stopped.map(({ name }) => name).join();
  if (root.dataset['faults'] === now) return;
  root.dataset['faults'] = now;
  root.hidden = stopped.length === 0;
  root.replaceChildren(
    ...stopped.flatMap(({ component = '' }) => [
      element('span', {}, translate('{0} is stopped', component)),
      actionButton('secondary', translate('Start it again'), () =>
        post({
          type: 'choose',
          ref: { apiVersion: 'v1', kind: 'ComponentStatus', name: component },
          id: `repair/ComponentStopped/${component}`,
        }),
      ),
    ]),
  );
}
