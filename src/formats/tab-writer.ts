/** The widths of columns, in characters. */
export interface TabWriterOptions {
  /** The smallest width of a column, including its padding. */
  readonly minWidth: number;
  /** Spaces between the longest text of a column and the next column. */
  readonly padding: number;
  /** Columns do not get narrower after flush(). For rows that arrive one by one. */
  readonly rememberWidths?: boolean;
}

/** The columns of `kubectl get`. Kubernetes: cli-runtime/pkg/printers, GetNewTabWriter. */
export const tableColumns: TabWriterOptions = { minWidth: 6, padding: 3, rememberWidths: true };

/** The columns of `kubectl describe`. */
export const describeColumns: TabWriterOptions = { minWidth: 0, padding: 2 };

/** A whole table, aligned. */
export function alignRows(rows: Iterable<Parameters<TabWriter['row']>[0]>, options = tableColumns): string {
  const writer = new TabWriter(options);
  for (const row of rows) writer.row(row);
  return writer.flush();
}

/**
 * Aligns cells in columns. Each cell ends with a tab; the text after a line's last tab is not aligned. A column ends at
 * the first line without a cell for it. A form feed ends the line and all columns. Go: text/tabwriter.
 */
export class TabWriter {
  private readonly options: TabWriterOptions;
  private text = '';
  private readonly widest: number[] = [];

  constructor(options: TabWriterOptions) {
    this.options = options;
  }

  write(text: string): void {
    this.text += text;
  }

  /** Writes one line of cells. */
  row(cells: readonly (string | number | undefined)[]): void {
    this.write(`${cells.join('\t')}\n`);
  }

  /** Returns the aligned text that was written since the last flush. */
  flush(): string {
    const { text } = this;
    this.text = '';
    return text
      .split('\f')
      .map((part) => this.align(part))
      .join('\n');
  }

  private align(text: string): string {
    const lines = text.split('\n').map((line) => line.split(/[\t\v]/));
    const columnCount = lines.reduce((most, cells) => Math.max(most, cells.length - 1), 0);
    for (let column = 0; column < columnCount; column++) {
      const hasCell = (line: number) => column < (lines[line]?.length ?? 0) - 1;
      for (let start = 0; start < lines.length; start++) {
        if (!hasCell(start)) continue;
        let end = start;
        while (hasCell(end)) end++;
        this.pad(lines.slice(start, end), column);
        start = end;
      }
    }
    return lines.map((cells) => cells.join('')).join('\n');
  }

  /** Makes the cells of one column equally wide. */
  private pad(lines: readonly string[][], column: number): void {
    const { minWidth, padding, rememberWidths } = this.options;
    const lengths = lines.map((cells) => countCharacters(cells[column] as string));
    let width = lengths.reduce((most, length) => Math.max(most, length + padding), minWidth);
    if (rememberWidths === true) this.widest[column] = width = Math.max(width, this.widest[column] ?? 0);
    for (const [index, cells] of lines.entries()) cells[column] += ' '.repeat(width - (lengths[index] as number));
  }
}

function countCharacters(text: string): number {
  let count = 0;
  for (const _ of text) count++;
  return count;
}

/** Replaces characters that could control the terminal. */
export function escapeTerminal(text: string): string {
  return text.replaceAll('\x1b', '^[').replaceAll('\r', '\\r');
}
