import { type Box, type GraphItem, isKind } from '../../../src/editor/graph/index.ts';
import {
  type GraphAction,
  type GraphPanelMessage,
  menuWords,
  type ObjectRef,
} from '../../../src/editor/protocol/index.ts';
import { translate } from '../../shared/translate.ts';
import type { BoxButton, BoxContent } from '../box/box-content.ts';
import { browserButton, changeButtons, historyLinks } from '../box/workload-actions.ts';
import { kindLinks } from '../lesson-links.ts';
import { mayHaveLog } from '../state-words.ts';

/** What the user can do with the object of a box, as in *Apps*. A stack or a deleted object offers only its lesson. */
export function actionsOf(box: Box, post: (message: GraphPanelMessage) => void): Pick<BoxContent, 'buttons' | 'links'> {
  const ref = refOf(box);
  const lessons = kindLinks(box.items[0]?.kind, post);
  if (ref === undefined) return { buttons: [], links: lessons };
  const item = box.items[0] as GraphItem;
  const { kind, owner } = item;
  const run = isKind(item, 'Pod') ? item : undefined;
  const act = (text: string, action: GraphAction): BoxButton => ({
    text,
    ...(action === 'scale' || action === 'delete' || action === 'shell' ? { changes: true } : {}),
    run: () => post({ type: 'action', action, ref }),
  });
  const words = menuWords(kind);
  const buttons = [
    act('YAML', 'openYaml'),
    words.includes('logs') && (run === undefined || mayHaveLog(run)) && act(translate('Open log'), 'logs'),
    (run?.state === 'ready' || run?.state === 'notReady') && act(translate('Shell'), 'shell'),
    words.includes('browsable') && browserButton(ref, post),
    ...changeButtons(ref, post),
    words.includes('scalable') && owner === undefined && act(translate('Scale'), 'scale'),
    act(translate('Delete'), 'delete'),
  ];
  return {
    buttons: buttons.filter((button) => button !== false),
    links: [...historyLinks(ref, post), act(translate('Describe'), 'details'), ...lessons],
  };
}

/** The right-click menu of a box is that of its object in the tree. */
export function menuOf(box: Box): string | undefined {
  const ref = refOf(box);
  return (
    ref && JSON.stringify({ ref, drydockItem: menuWords(ref.kind).join(' '), preventDefaultContextMenuItems: true })
  );
}

function refOf({ items: [item], form, isGone }: Box): ObjectRef | undefined {
  if (item === undefined || form !== 'object' || isGone) return undefined;
  const { apiVersion, kind, namespace, name, uid } = item;
  return { apiVersion, kind, name, uid, ...(namespace === undefined ? {} : { namespace }) };
}
