import { messageOf } from '../../../base/index.ts';
import { compileJsonPath } from '../../../formats/template/index.ts';
import { goText } from './go-text.ts';
import { isWatchEvent, type ObjectPrinter, PrintError } from './object-printer.ts';
import { escapeTerminal, tableColumns, TabWriter } from '../../../formats/index.ts';
import { relaxedJsonPath } from './relaxed-json-path.ts';

/** A column that the user asked for. */
export interface CustomColumn {
  readonly header: string;
  /** A complete JSONPath: `{.metadata.name}`. */
  readonly path: string;
}

/** The columns of `NAME:metadata.name,IMAGE:.spec.image`. Throws an Error with upstream's text. */
export function columnsOfSpec(spec: string): readonly CustomColumn[] {
  return spec.split(',').map((part) => {
    const colon = part.indexOf(':');
    if (colon < 0) throw new Error(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return { header: part.slice(0, colon), path: relaxedJsonPath(part.slice(colon + 1)) };
  });
}

/** The columns of a file with a line of headers and a line of paths. Throws an Error with upstream's text. */
export function columnsOfFile(text: string): readonly CustomColumn[] {
  const lines = text.split('\n');
  // A line break at the end of the file does not start another line.
  if (lines.at(-1) === '') lines.pop();
  const [headers, paths] = lines.slice(0, 2).map((line) => line.split(/\s+/).filter((word) => word !== ''));
  const expected = 'Expected format is one line of space separated headers, one line of space separated column specs.';
  if (headers === undefined) throw new Error(`invalid template, missing header line. ${expected}`);
  if (paths === undefined) throw new Error(`invalid template, missing spec line. ${expected}`);
  if (headers.length !== paths.length)
    throw new Error(`number of headers (${headers.length}) and field specifications (${paths.length}) don't match`);
  return headers.map((header, index) => ({ header, path: relaxedJsonPath(paths[index] as string) }));
}

/** -o custom-columns. Kubernetes: kubectl/pkg/cmd/get, CustomColumnsPrinter. */
export function columnPrinter(columns: readonly CustomColumn[], hasHeaders: boolean): ObjectPrinter {
  const writer = new TabWriter(tableColumns);
  let lastSort = '';
  return (...objects) => {
    try {
      for (const object of objects) {
        const { items } = object as { readonly items?: unknown };
        const sort = Array.isArray(items) ? 'list' : isWatchEvent(object) ? 'event' : 'object';
        if (hasHeaders && sort !== lastSort) writer.row(columns.map(({ header }) => header));
        lastSort = sort;
        const paths = columns.map(({ path }) => compileJsonPath(path, { allowMissingKeys: true }));
        for (const item of Array.isArray(items) ? items : [object])
          writer.row(paths.map((path) => cellText(path.find(item))));
      }
    } catch (error) {
      throw new PrintError(messageOf(error), writer.flush());
    }
    return writer.flush();
  };
}

function cellText(results: readonly (readonly unknown[])[]): string {
  const texts = results.flat().map((value) => escapeTerminal(goText(value, '%v')));
  if ((results[0]?.length ?? 0) === 0) texts.unshift('<none>');
  return texts.join(',');
}
