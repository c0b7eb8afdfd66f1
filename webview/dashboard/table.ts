import { type Cell, type Panel, type PanelData, tableOf } from '../../src/editor/dashboard/index.ts';
import { element } from '../shared/dom.ts';
import { type Drawing, moreNote, refill } from './drawing.ts';
import { valueText } from './stat-and-gauge.ts';

const rowsMax = 200;

/** A table that is sorted by a click on the head of a column. `say` translates the names of columns. */
export function table(panel: Panel, title: string, say: (text: string) => string): Drawing {
  const root = element('div', { class: 'table', tabindex: '0', role: 'group', 'aria-label': title });
  let order: { readonly column: number; readonly sign: 1 | -1 } | undefined;
  const draw = (data: PanelData) => {
    const { columns, rows } = tableOf(panel, data.lines);
    const heads = columns.map(({ name, isNumber }, column) => {
      const sign = order?.column === column ? order.sign : undefined;
      const sort = () => {
        order = { column, sign: (sign ?? (isNumber ? 1 : -1)) === 1 ? -1 : 1 };
        draw(data);
      };
      return element(
        'th',
        { scope: 'col', class: isNumber && 'value', 'aria-sort': sign && (sign === 1 ? 'ascending' : 'descending') },
        element('button', { 'data-key': name, onclick: sort }, say(name)),
      );
    });
    const { column = 0, sign = 1 } = order ?? {};
    const body = rows
      .toSorted((a, b) => sign * compare(a[column], b[column]))
      .slice(0, rowsMax)
      .map((row) =>
        element(
          'tr',
          {},
          ...row.map((cell, at) => (columns[at]?.isNumber ? valueText('td', cell) : element('td', {}, cell.text))),
        ),
      );
    refill(
      root,
      element('table', {}, element('thead', {}, element('tr', {}, ...heads)), element('tbody', {}, ...body)),
      moreNote(rows.length - rowsMax),
    );
  };
  return { root, draw };
}

function compare(a: Cell | undefined, b: Cell | undefined): number {
  if (a?.value === undefined && b?.value === undefined)
    return (a?.text ?? '').localeCompare(b?.text ?? '', 'en', { numeric: true });
  return (a?.value ?? Number.NEGATIVE_INFINITY) - (b?.value ?? Number.NEGATIVE_INFINITY);
}
