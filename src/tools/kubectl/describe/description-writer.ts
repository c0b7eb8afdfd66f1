import { createLocalTimes, type LocalTimes } from '../printers/local-times.ts';
import { describeColumns, escapeTerminal, TabWriter } from '../../../formats/index.ts';

export type Cell = string | number | boolean | undefined;

/** Collects a description's text and aligns its columns. A level is two spaces. Kubernetes: PrefixWriter. */
export class Description {
  readonly times: LocalTimes;
  private readonly columns: Pick<TabWriter, 'write' | 'flush'>;
  private finished = '';
  private outerLevels = 0;

  constructor(
    timeZone: string | undefined,
    columns: Pick<TabWriter, 'write' | 'flush'> = new TabWriter(describeColumns),
  ) {
    this.columns = columns;
    this.times = createLocalTimes(timeZone);
  }

  /** Writes one line. All cells but the last are aligned in columns. */
  line(level: number, ...cells: readonly Cell[]): void {
    this.write(`${this.indent(level)}${cells.map((cell) => cell ?? '').join('\t')}\n`);
  }

  /** Writes a name and its value. */
  field(level: number, name: string, value: Cell): void {
    this.line(level, `${name}:`, value);
  }

  /** Writes a title and values, each on its own line. */
  list(level: number, title: string, items: readonly string[]): void {
    this.write(`${this.indent(level)}${title}:\t`);
    if (items.length === 0) this.line(0, '<none>');
    for (const [index, item] of items.entries()) this.write(`${index === 0 ? '' : '\t'}${this.indent(0)}${item}\n`);
  }

  /** Writes column heads, dashes below them, and rows. */
  table(
    level: number,
    heads: readonly string[],
    rows: readonly (readonly Cell[])[],
    dashes = heads.map(underline),
  ): void {
    for (const cells of [heads, dashes, ...rows]) this.line(level, ...cells);
  }

  /** Indents everything that write() writes by this many more levels. */
  nested(levels: number, write: () => void): void {
    this.outerLevels += levels;
    write();
    this.outerLevels -= levels;
  }

  /** Ends the columns: later lines are aligned on their own. */
  endColumns(): void {
    this.finished += this.columns.flush();
  }

  toString(): string {
    this.endColumns();
    return this.finished;
  }

  private indent(level: number): string {
    return '  '.repeat(this.outerLevels + level);
  }

  /** Kubernetes: cli-runtime/pkg/printers, WriteEscaped. */
  private write(text: string): void {
    this.columns.write(escapeTerminal(text));
  }
}

const underline = (head: string): string => '-'.repeat(head.length);
