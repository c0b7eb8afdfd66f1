import type { JSX } from 'preact';
import type { NoteView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown, Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { revealOpened } from './scrolling.ts';

/** A step's side facts, each folded under its title. */
export const Notes = ({ notes }: { readonly notes: readonly NoteView[] }): JSX.Element => (
  <aside class="side-notes" aria-label={translate('Good to know')}>
    <h2>{translate('Good to know')}</h2>
    {notes.map(({ title, body }) => (
      <details key={title} onToggle={revealOpened}>
        <summary>
          <InlineMarkdown text={title} />
        </summary>
        <Markdown text={body} />
      </details>
    ))}
  </aside>
);
