import type { FaultItem } from '../../src/editor/graph/index.ts';
import type { GraphPanelMessage, GraphReasons, TrustNotice } from '../../src/editor/protocol/index.ts';
import { button, element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

type Post = (message: GraphPanelMessage) => void;

/** Fills the line that says that programs wait for the user's trust. */
export function showTrust(root: HTMLElement, notice: TrustNotice | undefined, post: Post): void {
  root.hidden = notice === undefined;
  if (notice === undefined) return;
  const trust = button('action secondary', notice.button, () => post({ type: 'trustLab' }));
  root.replaceChildren(element('span', {}, notice.text), trust);
}

/** Fills the line that names the cluster, unless it is the lab. */
export function showContext(root: HTMLElement, context: string | undefined, post: Post): void {
  root.hidden = context === undefined;
  if (context === undefined) return;
  root.replaceChildren(
    element(
      'span',
      {},
      element('b', {}, context),
      ' · ',
      translate('A real cluster. The Drydock terminal still uses the lab.'),
    ),
    button('action', translate('Open in Browser'), () => post({ type: 'openInBrowser' })),
    button('action secondary', translate('Back to the Lab'), () => post({ type: 'chooseLab' })),
  );
}

/** Fills the row that stands for the user's first app. If a welcome page guides the user, it offers nothing itself. */
export function showFirstSteps(root: HTMLElement, isGuided: boolean, post: Post): void {
  const cell = element('div', { role: 'gridcell' }, element('p', {}, translate('Your app will appear in this row.')));
  root.replaceChildren(cell);
  if (isGuided) return;
  cell.append(
    button('action primary', translate('Open a lesson'), () => post({ type: 'begin', with: 'openLesson' })),
    button('action secondary', translate('New manifest'), () => post({ type: 'begin', with: 'newManifest' })),
  );
}

/** Fills the line that says that the API server is down. During a puzzle it offers only the shell. */
export function showApiOutage(root: HTMLElement, { outageNode: ref, reasons }: GraphReasons, post: Post): void {
  const isExplained = reasons.some(
    ({ id, object, down }) => down && id !== 'hidden-cause' && object.name === ref?.name,
  );
  const unbuilt = reasons.find(({ id }) => id === 'no-cluster');
  const now = `${ref?.name} ${isExplained} ${unbuilt?.id}`;
  if (root.dataset['shown'] === now) return;
  root.dataset['shown'] = now;
  root.hidden = ref === undefined;
  if (ref === undefined) return;
  root.classList.toggle('expected', unbuilt !== undefined);
  root.replaceChildren(
    element(
      'span',
      {},
      unbuilt?.sentence ?? translate('The API server is down, so objects are missing here or out of date.'),
    ),
    ...(isExplained ? [button('action primary', translate('Why?'), () => post({ type: 'askWhy', ref }))] : []),
    button('action secondary', translate('Shell on {0}', ref.name), () =>
      post({ type: 'action', action: 'shell', ref }),
    ),
  );
}

/** Fills the line about faults that have no place in the graph: stopped parts of the control plane. */
export function showFaults(root: HTMLElement, faults: readonly FaultItem[], post: Post): void {
  const stopped = faults.filter(({ type, node }) => type === 'ComponentStopped' && node === undefined);
  const now = stopped.map(({ name }) => name).join();
  if (root.dataset['shown'] === now) return;
  root.dataset['shown'] = now;
  root.hidden = stopped.length === 0;
  root.replaceChildren(
    ...stopped.flatMap(({ component = '' }) => [
      element('span', {}, translate('{0} is stopped', component)),
      button('action secondary', translate('Start it again'), () =>
        post({
          type: 'choose',
          ref: { apiVersion: 'v1', kind: 'ComponentStatus', name: component },
          id: `repair/ComponentStopped/${component}`,
        }),
      ),
    ]),
  );
}
