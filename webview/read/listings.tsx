import type { JSX } from 'preact';
import type { BookFile, CommandOutput, TermView } from '../../src/editor/protocol/index.ts';
import { CodeBlock } from '../shared/code-block.tsx';
import { CommandLine } from '../shared/command-line.tsx';
import { pageLanguage, translate } from '../shared/translate.ts';
import { Output } from './output.tsx';

/** A file below its name. */
export const FileListing = ({ path, content, anchor }: BookFile & { readonly anchor?: string }): JSX.Element => (
  <div class="file" id={anchor}>
    <h3 tabIndex={-1}>{path}</h3>
    <CodeBlock text={content} isYaml={/\.ya?ml$/.test(path)} />
  </div>
);

interface CommandListProps {
  readonly commands: readonly ({ readonly run: string; readonly purpose?: string } & Partial<CommandOutput>)[];
}

/** Commands as in a terminal, if there are any. */
export const CommandList = ({ commands }: CommandListProps): JSX.Element | null =>
  commands.length === 0 ? null : (
    <ul class="commands" aria-label={translate('Commands')}>
      {commands.map(({ run, purpose, prompt, lines = [] }, index) => (
        <li key={index}>
          {purpose && <div class="muted"># {purpose}</div>}
          <CommandLine command={run} prompt={prompt} />
          <Output lines={lines} />
        </li>
      ))}
    </ul>
  );

/** Terms with their meanings, in the order of the alphabet. Korean readers get the English name too. */
export const TermList = ({ terms }: { readonly terms: readonly TermView[] }): JSX.Element => (
  <dl>
    {terms
      .toSorted((a, b) => a.name.localeCompare(b.name, pageLanguage()))
      .map(({ id, name, otherName, meaning }) => (
        <div key={id} id={`term:${id}`}>
          <dt>
            {name} {pageLanguage() === 'ko' && name !== otherName && <span class="muted">{otherName}</span>}
          </dt>
          <dd>{meaning}</dd>
        </div>
      ))}
  </dl>
);
