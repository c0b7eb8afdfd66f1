import { type GraphPanelMessage, jobKinds, type ObjectRef, rolloutKinds } from '../../../src/editor/protocol/index.ts';
import { translate } from '../../shared/translate.ts';

type Post = (message: GraphPanelMessage) => void;

/** A button of a box that changes the cluster. */
interface ChangeButton {
  readonly text: string;
  readonly changes: true;
  run(): void;
}

/** *Restart* or *Run Again*, if the kind has one. `label` may add the workload's name to the text. */
export function changeButtons(ref: ObjectRef, post: Post, label = (text: string) => text): readonly ChangeButton[] {
  const button = (text: string, action: 'restart' | 'runAgain'): readonly ChangeButton[] => [
    { text: label(text), changes: true, run: () => post({ type: 'action', action, ref }) },
  ];
  if (rolloutKinds.has(ref.kind)) return button(translate('Restart'), 'restart');
  return jobKinds.has(ref.kind) ? button(translate('Run Again'), 'runAgain') : [];
}

/** *History and Roll Back…*, if the kind has revisions. */
export function historyLinks(ref: ObjectRef, post: Post, label = (text: string) => text): readonly ChangeButton[] {
  const run = (): void => post({ type: 'action', action: 'history', ref });
  return rolloutKinds.has(ref.kind) ? [{ text: label(translate('History and Roll Back…')), changes: true, run }] : [];
}

/** *Open in Browser* for a Service or an Ingress. It may start a port-forward, so the past does not offer it. */
export const browserButton = (ref: ObjectRef, post: Post): ChangeButton => ({
  text: translate('Open in Browser'),
  changes: true,
  run: () => post({ type: 'action', action: 'openInBrowser', ref }),
});
