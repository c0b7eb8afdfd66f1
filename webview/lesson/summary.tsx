import type { JSX } from 'preact';
import type { LessonSummaryView } from '../../src/editor/protocol/index.ts';
import { Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { CommandLine } from './commands.tsx';
import { PostButton } from './post.tsx';

/** The last page of a finished lesson. */
export function Summary({ definition, atWork, file, commands, page }: LessonSummaryView): JSX.Element {
  return (
    <article class="lesson-summary">
      <div class="title">
        <h1 tabIndex={-1}>{translate('Summary')}</h1>
        <PostButton name="save-summaries" message={{ type: 'saveSummaries' }}>
          {translate('Save all summaries…')}
        </PostButton>
      </div>
      <Markdown text={definition} />
      <h2>{translate('At work')}</h2>
      <Markdown text={atWork} />
      {page !== undefined && (
        <p>
          <PostButton look="link" message={{ type: 'openLink', url: page }}>
            {translate('Official documentation')} ({page.split('/')[2]})
          </PostButton>
        </p>
      )}
      {commands.length > 0 && <CommandList commands={commands} />}
      {file && (
        <>
          <h2>{file.name}</h2>
          <pre>
            <code>{file.content}</code>
          </pre>
        </>
      )}
    </article>
  );
}

const CommandList = ({ commands }: Pick<LessonSummaryView, 'commands'>) => (
  <>
    <h2>{translate('Commands')}</h2>
    <ul>
      {commands.map(({ run, purpose }, index) => (
        <li key={index}>
          <CommandLine command={run} />
          <span class="muted">{purpose}</span>
        </li>
      ))}
    </ul>
  </>
);
