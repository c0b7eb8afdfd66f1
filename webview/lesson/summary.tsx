import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { LessonSummaryView } from '../../src/editor/protocol/index.ts';
import { CodeBlock } from '../shared/code-block.tsx';
import { Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { CommandLine } from '../shared/command-line.tsx';
import { PostButton, usePost } from './post.tsx';

/** The last page of a finished lesson. */
export function Summary({ definition, atWork, file, commands, page }: LessonSummaryView): JSX.Element {
  const post = usePost();
  useEffect(() => post({ type: 'createSummaryFile' }), [file?.name]);
  return (
    <article class="lesson-summary">
      <div class="title">
        <h1 tabIndex={-1}>{translate('Summary')}</h1>
        <PostButton name="save-summaries" look="link" message={{ type: 'saveSummaries' }}>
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
      {file && <ExampleFile {...file} />}
    </article>
  );
}

function ExampleFile({ name, content }: NonNullable<LessonSummaryView['file']>): JSX.Element {
  return (
    <>
      <div class="row">
        <h2>{name}</h2>
        <PostButton name="open-example" look="link" message={{ type: 'openSummaryFile' }}>
          {translate('Open {0}', name)}
        </PostButton>
        <PostButton name="copy-example" look="link" message={{ type: 'copySummaryFile' }}>
          {translate('Copy')}
        </PostButton>
      </div>
      <CodeBlock text={content} isYaml={/\.ya?ml$/.test(name)} />
    </>
  );
}

const CommandList = ({ commands }: Pick<LessonSummaryView, 'commands'>) => (
  <>
    <h2>{translate('Commands')}</h2>
    <ul>
      {commands.map(({ run, purpose }, index) => (
        <li key={index}>
          {purpose !== '' && <div class="muted"># {purpose}</div>}
          <CommandLine command={run} />
        </li>
      ))}
    </ul>
  </>
);
