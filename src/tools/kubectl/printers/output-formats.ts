import { messageOf } from '../../../base/index.ts';
import { columnPrinter, columnsOfFile, columnsOfSpec } from './custom-columns.ts';
import { dataPrinter } from './data-printer.ts';
import { goTemplatePrinter } from './go-template-printer.ts';
import { jsonPathPrinter } from './json-path-printer.ts';
import type { ObjectPrinter } from './object-printer.ts';

/** The values of -o, --template, --allow-missing-template-keys, --show-managed-fields and --no-headers. */
export interface PrintOptions {
  readonly output: string;
  readonly template?: string;
  /** False: a missing key is an error. */
  readonly allowMissingTemplateKeys?: boolean;
  readonly showManagedFields?: boolean;
  readonly noHeaders?: boolean;
  /** The formats that the command supports; by default objectFormats. */
  readonly formats?: readonly string[];
  /** JSON keeps the order of fields. Kubectl does this for objects that the command made itself. */
  readonly keepsOrder?: boolean;
  readFile(path: string): Promise<string>;
}

const templateFormats = ['go-template', 'go-template-file', 'template', 'templatefile'];
const jsonpathFormats = ['jsonpath', 'jsonpath-as-json', 'jsonpath-file'];
const columnFormats = ['custom-columns', 'custom-columns-file'];
/** The formats that need a template or columns from the user. */
const userFormats = [...templateFormats, ...jsonpathFormats, ...columnFormats];

/** The formats of most commands. */
export const objectFormats: readonly string[] = ['json', 'yaml', 'name', ...templateFormats, ...jsonpathFormats];
/** The formats of `kubectl get`. */
export const getFormats: readonly string[] = [...objectFormats, ...columnFormats, 'wide'];

/**
 * The printer for whole objects; undefined for the formats that people read ('' and 'wide').
 * Throws an Error with upstream's text for an unknown format or a broken template.
 */
export async function objectPrinter(options: PrintOptions): Promise<ObjectPrinter | undefined> {
  const { template = '', formats = objectFormats, keepsOrder = false } = options;
  const output = options.output === '' && template !== '' ? 'go-template' : options.output;
  if (output === '' || (output === 'wide' && formats.includes('wide'))) return undefined;
  const plainFormat = output.toLowerCase();
  if (/^(json|yaml|name)$/.test(plainFormat) && formats.includes(plainFormat))
    return dataPrinter(plainFormat as 'json' | 'yaml' | 'name', options.showManagedFields === true, keepsOrder);
  // With --template, -o holds only a format. A text after = then makes the format unknown.
  const [, format, text] = (template === '' ? /^([^=]*)=(.*)$/s.exec(output) : null) ?? ['', output, template];
  if (!formats.includes(format as string) || !userFormats.includes(format as string))
    throw unknownFormat(output, formats);
  return templatePrinter(format as string, text as string, options);
}

function unknownFormat(output: string, formats: readonly string[]): Error {
  const allowed = [...formats].sort().join(',');
  return new Error(
    `unable to match a printer suitable for the output format ${JSON.stringify(output)}, allowed formats are: ${allowed}`,
  );
}

/** The printer for a format with a template or columns from the user. */
async function templatePrinter(format: string, text: string, options: PrintOptions): Promise<ObjectPrinter> {
  const allowsMissingKeys = options.allowMissingTemplateKeys !== false;
  if (columnFormats.includes(format)) {
    if (text === '') throw new Error('custom-columns format specified but no custom columns given');
    if (format === 'custom-columns') return columnPrinter(columnsOfSpec(text), options.noHeaders !== true);
    const file = await readFile(options, text, `error reading template ${text}`, '\n');
    return columnPrinter(columnsOfFile(file), true);
  }
  if (text === '') throw new Error('template format specified but no template given');
  const template = format.endsWith('file') ? await readFile(options, text, `error reading --template ${text}`) : text;
  if (!jsonpathFormats.includes(format)) return goTemplatePrinter(template, allowsMissingKeys);
  return jsonPathPrinter(template, allowsMissingKeys, format === 'jsonpath-as-json');
}

async function readFile(options: PrintOptions, path: string, problem: string, ending = ''): Promise<string> {
  try {
    return await options.readFile(path);
  } catch (error) {
    throw new Error(`${problem}, ${messageOf(error)}${ending}`);
  }
}
