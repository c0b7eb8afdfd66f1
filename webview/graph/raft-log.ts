import type { EntryItem } from '../../src/graph/index.ts';
import type { MemberState } from '../../src/health/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';

/** A row shows at most so many of its entries, the latest ones. */
const marksMax = 10;
const rowsMax = 9;

type Copy = 'committed' | 'proposed' | 'absent';

/** The log: a column for each member. It is a table for screen readers. */
export function createLog(): {
  readonly root: HTMLElement;
  show(rows: readonly (readonly EntryItem[])[], members: readonly MemberState[]): void;
} {
  const table = element('div', { role: 'table', 'aria-label': translate('Raft log') });
  const key = (copy: Copy, text: string) => element('span', {}, element('i', { class: copy }), text);
  const legend = element(
    'div',
    { class: 'legend' },
    element('b', {}, translate('Raft log')),
    key('proposed', translate('proposed: not safe yet')),
    key('committed', translate('committed: a majority has it')),
    key('absent', wordOf('absent')),
  );
  const hint = element('p', { class: 'yours' }, translate('Change something with kubectl. It will appear here.'));
  const seen: string[] = [];
  return {
    root: element('div', { class: 'log' }, legend, table, hint),
    show(all, members) {
      const rows = all.slice(0, rowsMax);
      const names = members.map(({ name }) => name);
      hint.hidden = rows.some(([first]) => first?.command !== undefined);
      while (table.children.length > rows.length) table.lastChild?.remove();
      rows.forEach((entries, at) => {
        const now = JSON.stringify([names, entries.slice(-marksMax)]);
        const old = table.children[at];
        if (old === undefined) table.append(rowOf(entries, names));
        else if (seen[at] !== now) old.replaceWith(rowOf(entries, names));
        seen[at] = now;
      });
    },
  };
}

const copyOf = ({ holders, isCommitted }: EntryItem, member: string): Copy =>
  !holders.includes(member) ? 'absent' : isCommitted ? 'committed' : 'proposed';

const wordOf = (copy: Copy): string =>
  copy === 'absent' ? translate('not there') : copy === 'proposed' ? translate('proposed') : translate('committed');

function rowOf(entries: readonly EntryItem[], members: readonly string[]): HTMLElement {
  const last = entries.at(-1) as EntryItem;
  const { command, index } = last;
  const detail = `#${index} ${last.text === '' ? translate('Raft’s own entry') : last.text}`;
  const cells = members.map((member) => {
    const copy = copyOf(last, member);
    const cell = { role: 'cell', 'aria-label': `${member}: ${wordOf(copy)}` };
    if (command !== undefined) return element('div', { ...cell, class: `copy ${copy}` }, wordOf(copy));
    const marks = entries.slice(-marksMax).map((entry) => element('i', { class: copyOf(entry, member) }));
    return element('div', { ...cell, class: 'marks' }, ...marks.reverse());
  });
  const about = element(
    'div',
    { class: 'about', role: 'rowheader', title: `${command ?? ''} ${detail}`.trim() },
    command === undefined ? element('span', {}, translate('Kubernetes itself')) : element('b', {}, command),
    element('small', {}, detail),
  );
  return element('div', { class: command === undefined ? 'tier' : 'tier own', role: 'row' }, about, ...cells);
}
