import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { ClassView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { ClassCodeForm, ClassCodeStatus } from './class-code-form.tsx';
import { ClassDetails, Pairs, type Selection } from './class-details.tsx';
import { ClassGrid } from './class-grid.tsx';
import type { Post } from './pages.ts';
import { SendButton } from './send-button.tsx';

/** Who is stuck where. Everything from the pupils' files is shown as plain text. */
export function ClassPage({ view, post }: { readonly view: ClassView; readonly post: Post }): JSX.Element {
  const { folder, commonStops, pupils, skipped } = view;
  const [selection, select] = useState<Selection>();
  return (
    <>
      <div class="row">
        <h2>
          <bdi>{folder ?? translate('Uploaded exports')}</bdi>
          <span class="muted" role="status">
            {translate('Pupils: {0} · Files not read: {1}', pupils.length, skipped.length)}
          </span>
        </h2>
        {pupils.length > 0 && <ClassCodeForm view={view} post={post} />}
        {pupils.length > 0 && (
          <SendButton post={post} message={{ type: 'saveClass' }}>
            {translate('Save as CSV…')}
          </SendButton>
        )}
        {folder !== undefined && (
          <SendButton post={post} message={{ type: 'reloadClass' }}>
            {translate('Read again')}
          </SendButton>
        )}
        <SendButton post={post} message={{ type: 'chooseClass' }}>
          {folder === undefined ? translate('Other files…') : translate('Another folder…')}
        </SendButton>
      </div>
      {pupils.length === 0 ? (
        <p>
          {folder === undefined
            ? translate(
                'Each pupil saves a file with “Export…” under “What I have done”. Choose all these files together.',
              )
            : translate(
                'Each pupil saves a file with “Export…” under “What I have done”. Put the files in one folder.',
              )}
        </p>
      ) : (
        <>
          <ClassCodeStatus view={view} />
          <ClassGrid view={view} onSelect={select} />
        </>
      )}
      {selection && <ClassDetails view={view} selection={selection} onClose={() => select(undefined)} />}
      <Pairs
        title={translate('Where several have stopped')}
        pairs={commonStops.map(({ place, names }) => [`${place} (${names.length})`, names.join(', ')])}
      />
      <Pairs title={translate('Files that were not read')} pairs={skipped.map(({ name, reason }) => [name, reason])} />
    </>
  );
}
