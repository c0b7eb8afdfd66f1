import type { JSX } from 'preact';
import type { ClassView, PupilView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import type { Post } from './pages.ts';
import { SendButton } from './send-button.tsx';

/** A cell shows so many lines, and the others on request. */
const linesMax = 3;

/** Who is stuck where. Everything from the pupils' files is shown as plain text. */
export function ClassPage({ view, post }: { readonly view: ClassView; readonly post: Post }): JSX.Element {
  const { folder, commonStops, pupils, skipped } = view;
  return (
    <>
      <div class="row">
        <h2>
          <bdi>{folder}</bdi>
          <span class="muted" role="status">
            {translate('Pupils: {0} · Files not read: {1}', pupils.length, skipped.length)}
          </span>
        </h2>
        <SendButton post={post} message={{ type: 'reloadClass' }}>
          {translate('Read again')}
        </SendButton>
        <SendButton post={post} message={{ type: 'chooseClass' }}>
          {translate('Another folder…')}
        </SendButton>
      </div>
      <Pairs
        title={translate('Where several have stopped')}
        pairs={commonStops.map(({ place, names }) => [`${place} (${names.length})`, names.join(', ')])}
      />
      {pupils.length === 0 ? (
        <p>
          {translate(
            'Each pupil saves a file with “Export…” under “What I have done”. Put the files in one folder, each with its pupil’s name.',
          )}
        </p>
      ) : (
        <Pupils pupils={pupils} />
      )}
      <Pairs title={translate('Files that were not read')} pairs={skipped.map(({ name, reason }) => [name, reason])} />
    </>
  );
}

const Pairs = ({ title, pairs }: { readonly title: string; readonly pairs: readonly (readonly [string, string])[] }) =>
  pairs.length === 0 ? null : (
    <section>
      <h2>{title}</h2>
      <ul>
        {pairs.map(([name, text], index) => (
          <li key={index}>
            <bdi>{name}</bdi> <bdi class="muted">{text}</bdi>
          </li>
        ))}
      </ul>
    </section>
  );

const Pupils = ({ pupils }: { readonly pupils: readonly PupilView[] }) => (
  <table>
    <thead>
      <tr>
        <th scope="col">{translate('Pupil')}</th>
        <th scope="col">{translate('Stopped at')}</th>
        <th scope="col">{translate('Needed help')}</th>
        <th scope="col">{translate('Latest codes')}</th>
        <th scope="col">{translate('Mock exam')}</th>
      </tr>
    </thead>
    <tbody>
      {pupils.map(({ name, doneCount, stops, skills, codes, exams }, row) => (
        <tr key={row}>
          <th scope="row">
            <bdi>{name}</bdi>
            <span class="muted">{translate('Lessons done: {0}', doneCount)}</span>
          </th>
          {[stops, skills, codes, exams].map((lines, column) => (
            <Cell key={column} lines={lines} />
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

const Cell = ({ lines }: { readonly lines: readonly string[] }) => (
  <td>
    {lines.length === 0 ? '–' : <List lines={lines.slice(0, linesMax)} />}
    {lines.length > linesMax && (
      <details>
        <summary class="muted">{translate('{0} more', lines.length - linesMax)}</summary>
        <List lines={lines.slice(linesMax)} />
      </details>
    )}
  </td>
);

const List = ({ lines }: { readonly lines: readonly string[] }) => (
  <ul>
    {lines.map((line, index) => (
      <li key={index}>{line}</li>
    ))}
  </ul>
);
