import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  type Table,
  type TableOptions,
  TablePrinter,
  tableOfObjects,
} from '../../../../src/tools/kubectl/printers/table.ts';

/** What kubectl 1.33 printed for Tables of a server that answers nothing else. */
interface Recorded {
  readonly tables: Readonly<Record<string, Table>>;
  readonly cases: readonly {
    readonly command: string;
    readonly table: string;
    readonly options: TableOptions;
    readonly event?: string;
    /** What came while watching. */
    readonly later?: readonly { readonly table: Table; readonly event?: string }[];
    readonly output: string;
  }[];
}

const recorded: Recorded = JSON.parse(readFileSync(new URL('../testdata/tables.json', import.meta.url), 'utf8'));

describe('TablePrinter', () => {
  it.each(recorded.cases)('prints what kubectl does: $command', ({ table, options, event, later = [], output }) => {
    const printer = new TablePrinter(options);
    printer.add(recorded.tables[table] as Table, event);
    let text = printer.flush();
    for (const part of later) {
      printer.add(part.table, part.event);
      text += printer.flush();
    }
    expect(text).toBe(output);
  });

  it('shows names and ages where the server makes no Table', () => {
    const objects = [
      { metadata: { name: 'only', creationTimestamp: '2020-01-02T03:04:05Z' } },
      { metadata: { name: 'unborn' } },
    ];
    const printer = new TablePrinter();
    printer.add(tableOfObjects(objects, Date.parse('2020-01-02T03:09:05Z')));
    expect(printer.flush()).toBe('NAME     AGE\nonly     5m\nunborn   <unknown>\n');
  });
});
