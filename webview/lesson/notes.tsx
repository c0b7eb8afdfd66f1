import type { JSX } from 'preact';
import type { NoteView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown, Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { reveal } from './scrolling.ts';

/** A step's side facts, each folded under its title. */
export const Notes = ({ notes }: { readonly notes: readonly NoteView[] }): JSX.Element => (
  <aside class="side-notes" aria-label={translate('Good to know')}>
    <h2>{translate('Good to know')}</h2>
    {notes.map(({ title, body }) => (
      <details key={title} onToggle={({ currentTarget }) => showOpened(currentTarget)}>
        <summary>
          <InlineMarkdown text={title} />
        </summary>
        <Markdown text={body} />
      </details>
    ))}
  </aside>
);

function showOpened(note: HTMLDetailsElement): void {
  if (note.open) reveal(note.closest('main'), note, 'nearest');
}
