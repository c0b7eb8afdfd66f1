import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { ClassLesson, ClassView, PupilView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import type { Selection } from './class-details.tsx';
import { classStates, sayMainStop, sayStanding, stateOfResult } from './class-states.ts';

interface Props {
  readonly view: ClassView;
  readonly onSelect: (selection: Selection) => void;
}

const pageRows = 10;
const failingSign = '✗';
/** So many lessons have room for horizontal headings. */
const fewLessonsMax = 5;

/** Pupils by lessons. It is one tab stop: arrows move, and Enter or a click selects. */
export function ClassGrid({ view, onSelect }: Props): JSX.Element {
  const [pointed, setPointed] = useState('');
  const rows = useMemo(() => <Rows view={view} />, [view]); // thousands of cells, which a hover must not render again
  const hiddenCount = view.lessons.filter(({ isUntouched }) => isUntouched).length;
  const point = (event: Event) => {
    const place = placeOf(event);
    if (place !== undefined) setPointed(describe(view, selectionAt(place)));
  };
  const select = (event: Event) => {
    const place = placeOf(event);
    if (place === undefined) return;
    event.preventDefault();
    focusCell(place.table, place.row, place.column);
    if (place.row > 0 || place.lesson !== undefined) onSelect(selectionAt(place));
  };
  return (
    <>
      <div class="class-grid">
        <table
          key={`${view.pupils.length} ${hiddenCount} ${view.code === undefined}`} // the cell with the tab stop may be gone
          class={view.lessons.length - hiddenCount <= fewLessonsMax ? 'few' : undefined}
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
        <span>
          <b>{failingSign}</b> {translate('Failing goal')}
        </span>
        {hiddenCount > 0 && <span>{translate('Hidden lessons that nobody has begun: {0}', hiddenCount)}</span>}
        <bdi>{pointed || translate('Choose a name, a lesson or a cell to read the written answers.')}</bdi>
      </p>
    </>
  );
}

/** A lesson that the grid shows. */
interface Column {
  readonly lesson: ClassLesson;
  /** Its place among all lessons. */
  readonly index: number;
  readonly className: 'part' | undefined;
}

function Rows({ view: { lessons, pupils, code } }: Pick<Props, 'view'>): JSX.Element {
  const columns = lessons
    .flatMap((lesson, index) => (lesson.isUntouched ? [] : { lesson, index }))
    .map((column, at, all): Column => {
      const startsPart = column.lesson.part !== all[at - 1]?.lesson.part;
      return { ...column, className: startsPart ? 'part' : undefined };
    });
  return (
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
          {code && (
            <th scope="col" class="result part">
              {translate('Code {0}', code.text)}
            </th>
          )}
          {columns.map(({ lesson: { title, shortTitle }, index, className }) => (
            <th key={index} scope="col" class={className} data-lesson={index} title={title} aria-label={title}>
              <span>{shortTitle}</span>
            </th>
          ))}
          <th scope="col" class="stopped part">
            {translate('Stopped at')}
          </th>
        </tr>
      </thead>
      <tbody>
        {pupils.map((pupil, row) => (
          <PupilRow key={row} pupil={pupil} columns={columns} />
        ))}
      </tbody>
    </>
  );
}

function PupilRow({ pupil, columns }: { readonly pupil: PupilView; readonly columns: readonly Column[] }): JSX.Element {
  const { name, doneCount, exams, runningExam, standings, codeResult, mainStop } = pupil;
  return (
    <tr>
      <th scope="row" title={name}>
        <bdi>{name}</bdi>
      </th>
      <td class="count">{doneCount}</td>
      <td class="count">{runningExam ? translate('under way') : exams[0] && `${exams[0].percent}%`}</td>
      {codeResult && (
        <td class="result part" data-state={stateOfResult[codeResult.state]} aria-label={codeResult.text}>
          {classStates[stateOfResult[codeResult.state]].sign} {codeResult.text}
        </td>
      )}
      {columns.map(({ index, className }) => {
        const standing = standings[index];
        return (
          standing && (
            <td
              key={index}
              class={className}
              data-lesson={index}
              data-state={standing.state}
              aria-label={sayStanding(standing)}
            >
              {classStates[standing.state].sign}
            </td>
          )
        );
      })}
      <td class="stopped part">
        <div title={sayMainStop(pupil)}>
          <span>{mainStop?.place}</span>
          {mainStop?.failingGoal && (
            <b>
              <span role="img" aria-label={translate('Failing goal')}>
                {failingSign}
              </span>{' '}
              {mainStop.failingGoal}
            </b>
          )}
        </div>
      </td>
    </tr>
  );
}

interface Place {
  readonly table: HTMLTableElement;
  readonly row: number;
  readonly column: number;
  /** The index of the column's lesson, if it has one. */
  readonly lesson: number | undefined;
}

function placeOf({ target }: Event): Place | undefined {
  const cell = (target as Element).closest<HTMLTableCellElement>('th, td');
  const [table, row] = [cell?.closest('table'), cell?.closest('tr')];
  if (!cell || !table || !row) return undefined;
  const { lesson } = cell.dataset;
  return {
    table,
    row: row.rowIndex,
    column: cell.cellIndex,
    lesson: lesson === undefined ? undefined : Number(lesson),
  };
}

const selectionAt = ({ row, lesson }: Place): Selection => ({ pupil: row === 0 ? undefined : row - 1, lesson });

function describe({ pupils, lessons }: ClassView, { pupil: row = -1, lesson = -1 }: Selection): string {
  const pupil = pupils[row];
  const standing = pupil?.standings[lesson];
  const state = standing ? sayStanding(standing) : pupil && sayMainStop(pupil);
  return [pupil?.name, lessons[lesson]?.title, state].filter(Boolean).join(' · ');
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
