import { escapeTerminal, formatAge, tableColumns, TabWriter, writeNumber } from '../../../formats/index.ts';
import { parseTime } from '../../../kubernetes/api/index.ts';
import { ownValue } from '../../../base/index.ts';

/** The server's answer to `kubectl get`: a `meta.k8s.io/v1` Table. */
export interface Table {
  readonly columnDefinitions?: readonly TableColumn[];
  readonly rows?: readonly TableRow[];
}

/** One column of a Table. Those with a priority other than 0 are shown with `-o wide` only. */
export interface TableColumn {
  readonly name: string;
  readonly type: string;
  readonly format?: string;
  readonly priority?: number;
}

/** One line of a Table, with the object that it is about, or its metadata. */
export interface TableRow {
  readonly cells: readonly unknown[];
  readonly object?: unknown;
}

/** Which columns are shown. */
export interface TableOptions {
  readonly wide?: boolean;
  readonly noHeaders?: boolean;
  readonly withNamespace?: boolean;
  /** Printed before each name, like `pod` in `pod/web`. */
  readonly kind?: string;
  readonly showLabels?: boolean;
  /** Labels that get a column of their own. */
  readonly labelColumns?: readonly string[];
}

/** Prints Tables under common headers. Columns don't get narrower for later rows. Kubernetes: HumanReadablePrinter. */
export class TablePrinter {
  private readonly options: TableOptions;
  private readonly writer = new TabWriter(tableColumns);
  private lastColumns: readonly TableColumn[] = [];
  private hasHeaders = false;

  constructor(options: TableOptions = {}) {
    this.options = options;
  }

  /** Adds the rows of a Table. Watches send Tables without columns; these have the columns of the Table before. */
  add(table: Table, eventType?: string): void {
    const columns = table.columnDefinitions ?? [];
    if (columns.length > 0 && !areEqual(columns, this.lastColumns)) {
      this.lastColumns = columns;
      this.hasHeaders = false;
    }
    const rows = table.rows ?? [];
    if (rows.length === 0) return;
    const layout = this.layoutOf(this.lastColumns, eventType);
    const isShown = layout.columns.map(({ priority = 0 }) => priority === 0 || this.options.wide === true);
    if (!this.hasHeaders && this.options.noHeaders !== true) {
      this.writer.row(layout.columns.map(({ name }) => name.toUpperCase()).filter((_, index) => isShown[index]));
    }
    this.hasHeaders = true;
    // A row may have more or fewer cells than there are columns.
    for (const row of rows)
      this.writer.row(
        layout
          .cellsOf(row)
          .filter((_, index) => isShown[index])
          .map(cellText),
      );
  }

  /** Returns the aligned rows that were added since the last call. */
  flush(): string {
    return this.writer.flush();
  }

  /** The server's columns, and those that the options add before and after them. */
  private layoutOf(columns: readonly TableColumn[], eventType: string | undefined): Layout {
    const { kind, withNamespace, labelColumns = [], showLabels } = this.options;
    const nameAt =
      kind === undefined ? -1 : columns.findIndex(({ format, type }) => format === 'name' && type === 'string');
    const before = [...(eventType === undefined ? [] : ['Event']), ...(withNamespace ? ['Namespace'] : [])];
    const after = [
      ...labelColumns.map((label) => label.split('/').at(-1) as string),
      ...(showLabels ? ['Labels'] : []),
    ];
    return {
      columns: [...before.map(textColumn), ...columns, ...after.map(textColumn)],
      cellsOf: ({ cells, object }) => {
        const { namespace, labels = {} } = (object as WithMetadata | undefined)?.metadata ?? {};
        return [
          ...(eventType === undefined ? [] : [eventType.padEnd(8)]),
          ...(withNamespace ? [namespace] : []),
          ...cells.map((cell, index) => (index === nameAt ? `${kind}/${cell}` : cell)),
          ...labelColumns.map((label) => ownValue(labels, label)),
          ...(showLabels ? [allLabels(labels)] : []),
        ];
      },
    };
  }
}

interface Layout {
  readonly columns: readonly TableColumn[];
  cellsOf(row: TableRow): readonly unknown[];
}

interface WithMetadata {
  readonly metadata?: {
    readonly name?: string;
    readonly namespace?: string;
    readonly creationTimestamp?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
}

function textColumn(name: string): TableColumn {
  return { name, type: 'string' };
}

function allLabels(labels: Readonly<Record<string, string>>): string {
  const texts = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return texts.length === 0 ? '<none>' : texts.sort().join(',');
}

/** The text of a cell: only its first line, without characters that could control the terminal. */
function cellText(value: unknown): string {
  if (value === undefined || value === null) return '';
  const text = typeof value === 'number' ? writeNumber(value) : String(value);
  const [firstLine = '', ...others] = text.split(/[\f\n\r]/);
  return escapeTerminal(firstLine) + (others.length > 0 ? '...' : '');
}

function areEqual(columns: readonly TableColumn[], others: readonly TableColumn[]): boolean {
  return JSON.stringify(columns) === JSON.stringify(others);
}

/** Makes a Table with names and ages, for objects for which the server sent no Table. */
export function tableOfObjects(objects: readonly unknown[], nowMs: number): Table {
  return {
    columnDefinitions: [
      { name: 'Name', type: 'string', format: 'name' },
      { name: 'Age', type: 'string' },
    ],
    rows: objects.map((object) => {
      const { name = '', creationTimestamp } = (object as WithMetadata).metadata ?? {};
      const age = creationTimestamp === undefined ? '<unknown>' : formatAge(nowMs - parseTime(creationTimestamp));
      return { cells: [name, age], object };
    }),
  };
}
