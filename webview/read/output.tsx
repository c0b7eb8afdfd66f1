import type { JSX } from 'preact';
import type { CommandOutput, OutputLine } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';

/** The first line of a table, such as `NAME   READY   STATUS`, or etcdctl's `+----+----+`. */
const tableHeading = /^ *[A-Z][A-Z ]+(?: {2}|\t)[A-Z]{2}|^\+-+\+/;

/** What a command has printed. Long lines wrap, but a table keeps its columns: it shrinks, and then scrolls. */
export function Output({ lines }: Pick<CommandOutput, 'lines'>): JSX.Element | null {
  if (lines.length === 0) return null;
  const isTable = tableHeading.test(lines[0]?.text ?? '');
  const columns = Math.max(...lines.map(({ text }) => text.replaceAll('\t', '   ').length));
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for forms
    <pre
      class={isTable ? 'output columns' : 'output'}
      style={isTable ? { '--columns': columns } : undefined}
      role="group"
      aria-label={translate('Example output')}
      tabIndex={isTable ? 0 : undefined}
    >
      <samp>
        {lines.map((line, index) => (
          <Line key={index} {...line} />
        ))}
      </samp>
    </pre>
  );
}

/** The style draws the labels, so that a copy has only the output. */
function Line({ kind, text }: OutputLine): JSX.Element {
  if (kind === 'cut')
    return (
      <span class="cut" data-label={translate('lines omitted')}>
        {'…'}
      </span>
    );
  if (kind === 'marked') return <mark data-label={translate('Key line:')}>{text}</mark>;
  return <span>{text || '\n'}</span>;
}
