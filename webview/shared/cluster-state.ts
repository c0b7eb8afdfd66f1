import type { ClusterState } from '../../src/editor/protocol/index.ts';
import { button, element } from './dom.ts';
import { translate } from './translate.ts';

/** True while the page shows a cluster that is not the lab. */
export const isOtherCluster = (): boolean => document.body.classList.contains('other-cluster');

/** Fills the line about a cluster that does not run. */
export function showState(
  root: HTMLElement,
  state: ClusterState,
  message: string | undefined,
  post: (message: { readonly type: 'startCluster' }) => void,
): void {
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
  if (state === 'stopped') root.append(button('action primary', start, () => post({ type: 'startCluster' })));
}
