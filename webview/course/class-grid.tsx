import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { ClassView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import type { Selection } from './class-details.tsx';
import { classStates, sayStanding } from './class-states.ts';

interface Props {
  readonly view: ClassView;
  readonly onSelect: (selection: Selection) => void;
}

/** The name, the count of finished lessons and the latest exam. */
const leadingColumns = 3;
const pageRows = 10;

/** Pupils by lessons. It is one tab stop: arrows move, and Enter or a click selects. */
export function ClassGrid({ view, onSelect }: Props): JSX.Element {
  const [pointed, setPointed] = useState('');
  const rows = useMemo(() => <Rows view={view} />, [view]); // thousands of cells, which a hover must not render again
  const point = (event: Event) => {
    const place = placeOf(event);
    if (place !== undefined) setPointed(describe(view, selectionAt(place)));
  };
  const select = (event: Event) => {
    const place = placeOf(event);
    if (place === undefined) return;
    event.preventDefault();
    focusCell(place.table, place.row, place.column);
    if (place.row > 0 || place.column >= leadingColumns) onSelect(selectionAt(place));
  };
  return (
    <>
      <div class="class-grid">
        <table
          key={`${view.pupils.length} ${view.lessons.length}`} // the cell with the tab stop may be gone
          // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: ARIA's pattern for a data grid
          role="grid"
          aria-label={translate('Pupils by lessons')}
          aria-readonly="true"
          onClick={select}
          onKeyDown={(event) => (event.key === 'Enter' || event.key === ' ' ? select(event) : moveFocus(event))}
          onPointerOver={point}
          onFocusIn={point}
        >
          {rows}
        </table>
      </div>
      <p class="legend">
        {Object.entries(classStates).map(([state, { sign, name }]) => (
          <span key={state}>
            <b data-state={state}>{sign}</b> {name()}
          </span>
        ))}
        <bdi>{pointed || translate('Choose a name, a lesson or a cell to read the written answers.')}</bdi>
      </p>
    </>
  );
}

const Rows = ({ view: { lessons, pupils } }: Pick<Props, 'view'>): JSX.Element => (
  <>
    <thead>
      <tr>
        <th scope="col" tabIndex={0}>
          {translate('Pupil')}
        </th>
        <th scope="col">
          <span>{translate('Lessons done')}</span>
        </th>
        <th scope="col">
          <span>{translate('Latest exam')}</span>
        </th>
        {lessons.map(({ title, shortTitle, startsPart }, column) => (
          <th key={column} scope="col" class={startsPart ? 'part' : undefined} title={title} aria-label={title}>
            <span>{shortTitle}</span>
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {pupils.map(({ name, doneCount, exams: [exam], standings }, row) => (
        <tr key={row}>
          <th scope="row" title={name}>
            <bdi>{name}</bdi>
          </th>
          <td class="count">{doneCount}</td>
          <td class="count">{exam && `${exam.percent}%`}</td>
          {standings.map((standing, column) => (
            <td
              key={column}
              class={lessons[column]?.startsPart ? 'part' : undefined}
              data-state={standing.state}
              aria-label={sayStanding(standing)}
            >
              {classStates[standing.state].sign}
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  </>
);

interface Place {
  readonly table: HTMLTableElement;
  readonly row: number;
  readonly column: number;
}

function placeOf({ target }: Event): Place | undefined {
  const cell = (target as Element).closest<HTMLTableCellElement>('th, td');
  const [table, row] = [cell?.closest('table'), cell?.closest('tr')];
  return cell && table && row ? { table, row: row.rowIndex, column: cell.cellIndex } : undefined;
}

const selectionAt = ({ row, column }: Place): Selection => ({
  pupil: row === 0 ? undefined : row - 1,
  lesson: column < leadingColumns ? undefined : column - leadingColumns,
});

function describe({ pupils, lessons }: ClassView, { pupil = -1, lesson = -1 }: Selection): string {
  const standing = pupils[pupil]?.standings[lesson];
  return [pupils[pupil]?.name, lessons[lesson]?.title, standing && sayStanding(standing)].filter(Boolean).join(' · ');
}

const moves: ReadonlyMap<string, readonly [rows: number, columns: number]> = new Map([
  ['ArrowUp', [-1, 0]],
  ['ArrowDown', [1, 0]],
  ['ArrowLeft', [0, -1]],
  ['ArrowRight', [0, 1]],
  ['PageUp', [-pageRows, 0]],
  ['PageDown', [pageRows, 0]],
  ['Home', [0, -Infinity]],
  ['End', [0, Infinity]],
]);

function moveFocus(event: KeyboardEvent): void {
  const [place, move] = [placeOf(event), moves.get(event.key)];
  if (place === undefined || move === undefined || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  focusCell(place.table, place.row + move[0], place.column + move[1]);
}

function focusCell(table: HTMLTableElement, row: number, column: number): void {
  const nearest = <T,>(list: ArrayLike<T>, index: number) => list[Math.max(0, Math.min(list.length - 1, index))];
  const cell = nearest<HTMLElement>(nearest(table.rows, row)?.cells ?? [], column);
  table.querySelector('[tabindex="0"]')?.setAttribute('tabindex', '-1');
  cell?.setAttribute('tabindex', '0');
  cell?.focus();
}
