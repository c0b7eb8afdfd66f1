import type { Box } from '../../../src/editor/graph/index.ts';
import { type GraphAction, type GraphPanelMessage, menuWords } from '../../../src/editor/protocol/index.ts';
import { translate } from '../../shared/translate.ts';
import type { BoxButton, BoxContent } from '../box/box-content.ts';

/** What the user can do with the object of a box, as in *Apps*. A stack or an object that is not there offers nothing. */
export function actionsOf(box: Box, post: (message: GraphPanelMessage) => void): Pick<BoxContent, 'buttons' | 'links'> {
  const [item] = box.items;
  if (item === undefined || box.form !== 'object' || box.isGone) return { buttons: [], links: [] };
  const { apiVersion, kind, namespace, name, uid, run, owner } = item;
  const ref = { apiVersion, kind, name, uid, ...(namespace === undefined ? {} : { namespace }) };
  const act = (text: string, action: GraphAction): BoxButton => ({
    text,
    ...(action === 'scale' || action === 'delete' || action === 'shell' ? { changes: true } : {}),
    run: () => post({ type: 'action', action, ref }),
  });
  const words = menuWords(kind);
  const buttons = [
    act('YAML', 'openYaml'),
    words.includes('logs') && act(translate('Open log'), 'logs'),
    (run?.state === 'ready' || run?.state === 'notReady') && act(translate('Shell'), 'shell'),
    words.includes('scalable') && owner === undefined && act(translate('Scale'), 'scale'),
    act(translate('Delete'), 'delete'),
  ];
  return { buttons: buttons.filter((button) => button !== false), links: [act(translate('Describe'), 'details')] };
}
