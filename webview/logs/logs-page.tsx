import type { ComponentChild } from 'preact';
import { addTo } from '../../src/base/index.ts';
import { labelOfLog, type LogEntry, logSigns } from '../../src/editor/protocol/index.ts';
import { Memo } from '../shared/memo.tsx';
import { pageLanguage, say, translate } from '../shared/translate.ts';
import { splitColours } from './coloured-text.ts';
import type { LogFilter, LogStore, Row } from './log-store.ts';

interface LogsProps {
  readonly store: LogStore;
  readonly filter: LogFilter;
  readonly onFilter: (filter: LogFilter) => void;
}

/** The browser lays out only the blocks in sight, and Preact compares only those that have changed. */
const blockRows = 100;

/** The filter, and below it the rows that it selects. */
export function LogsPage(props: LogsProps): ComponentChild {
  const { store, filter } = props;
  const rows = store.select(filter);
  const blocks = new Map<number, Row[]>();
  for (const row of rows) addTo(blocks, Math.floor(row.id / blockRows), row);
  // Among the rows, the flood would take this mark out of sight at once.
  const skipped = rows.findLast(
    ({ entry }) => entry.type === 'skipped' && store.livePods.has(entry.source?.pod ?? ''),
  )?.entry;
  const labelOf = (entry: LogEntry): string => store.prefixOf(entry, filter);
  const hasOnePod = store.hasOnePod;

  return (
    <>
      <FilterBar {...props} rows={rows} />
      {skipped !== undefined && <div class="flood">{drawEntry(skipped, labelOf(skipped))}</div>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must reach it to scroll */}
      <div class="log" role="log" aria-live="off" aria-label={translate('Logs')} tabIndex={0}>
        <div class="rows">
          {store.hasRemovedRows && <div class="entry mark">{translate('Older lines have been removed.')}</div>}
          {[...blocks].map(([key, block]) => (
            <Memo
              key={key}
              values={[block.length, block.at(-1), filter, hasOnePod, pageLanguage()]}
              draw={() => (
                <div class={block.length > blockRows / 2 ? 'block' : undefined}>
                  {block.map(({ id, entry }) => (
                    <Memo
                      key={id}
                      values={[labelOf(entry), pageLanguage()]}
                      draw={() => drawEntry(entry, labelOf(entry))}
                    />
                  ))}
                </div>
              )}
            />
          ))}
        </div>
      </div>
    </>
  );
}

function FilterBar({ store, filter, onFilter, rows }: LogsProps & { readonly rows: readonly Row[] }): ComponentChild {
  const scopes = new Map([...store.sources.values(), filter].map((scope) => [labelOfLog(scope), scope]));
  const isActive = filter.text !== '' || filter.pod !== undefined;
  const countLines = (all: readonly Row[]) => all.filter(({ entry }) => entry.type === 'line').length;
  const choose = (label: string): void => {
    const { pod, container } = label === '' ? {} : (scopes.get(label) ?? {});
    onFilter({ text: filter.text, pod, container });
  };
  const showAll = (): void => {
    onFilter({ text: '' });
    focusFilter();
  };

  return (
    <search class={isActive ? 'active' : undefined}>
      <input
        type="text"
        value={filter.text}
        placeholder={translate('Filter lines')}
        aria-label={translate('Filter lines')}
        aria-describedby="count"
        onInput={({ currentTarget }) => onFilter({ ...filter, text: currentTarget.value })}
        onKeyDown={({ key, isComposing }) => key === 'Escape' && !isComposing && onFilter({ ...filter, text: '' })}
      />
      <select
        aria-label={translate('Pod')}
        value={labelOfLog(filter)}
        onChange={(event) => choose(event.currentTarget.value)}
      >
        <option value="">{translate('All pods')}</option>
        {[...scopes.keys()]
          .filter(Boolean)
          .sort()
          .map((label) => (
            <option key={label} value={label}>
              {label}
            </option>
          ))}
      </select>
      <span id="count">{isActive && translate('{0} of {1} lines', countLines(rows), countLines(store.rows))}</span>
      {isActive && (
        <button type="button" class="link" onClick={showAll}>
          {translate('Show all')}
        </button>
      )}
    </search>
  );
}

/** Puts the cursor into the filter. */
export function focusFilter(): void {
  document.querySelector('input')?.focus();
}

function drawEntry(entry: LogEntry, label: string): ComponentChild {
  const { source } = entry;
  return (
    <div class={`entry ${entry.type === 'line' ? '' : `mark ${entry.type}`} pod-${source?.colour ?? 'none'}`}>
      {label !== '' && <span class="source">{`${label} `}</span>}
      {entry.type === 'line' ? drawLine(entry.text) : `${logSigns[entry.type]} ${say(entry.text)}`}
    </div>
  );
}

function drawLine(line: string): ComponentChild {
  return splitColours(line).map(({ text, colour, isBold }, index) =>
    colour === undefined && !isBold ? (
      text
    ) : (
      <span key={index} class={`ansi-${colour ?? 'none'}${isBold ? ' bold' : ''}`}>
        {text}
      </span>
    ),
  );
}
