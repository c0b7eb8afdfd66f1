import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { messageOf } from '../../../../src/base/index.ts';
import { nameOf, printNames, resourceKind } from '../../../../src/tools/kubectl/printers/name.ts';
import {
  getFormats,
  objectFormats,
  objectPrinter,
  type PrintOptions,
} from '../../../../src/tools/kubectl/printers/output-formats.ts';

interface Named {
  readonly metadata: { readonly name: string };
}

/** What kubectl 1.33 printed for the objects of a server that answers nothing else. */
interface Recorded {
  readonly files: Readonly<Record<string, string>>;
  readonly lists: Readonly<Record<string, { readonly items: readonly Named[] }>>;
  readonly cases: readonly {
    readonly command: string;
    /** A list, or one object of it as `list/name`. */
    readonly what: string;
    readonly options: Omit<PrintOptions, 'readFile'>;
    /** What changed while kubectl watched: each object, as it is or within its event. */
    readonly how?: 'watch' | 'events';
    readonly output: string;
    readonly error?: string;
  }[];
}

const recorded: Recorded = JSON.parse(readFileSync(new URL('../testdata/objects.json', import.meta.url), 'utf8'));

async function print({ what, options, how }: Recorded['cases'][number]): Promise<string> {
  const [set = '', name] = what.split('/');
  const list = recorded.lists[set] as Recorded['lists'][string];
  const printer = await objectPrinter({
    ...options,
    formats: getFormats,
    readFile(path) {
      const text = recorded.files[path];
      if (text === undefined) return Promise.reject(new Error(`open ${path}: no such file or directory`));
      return Promise.resolve(text);
    },
  });
  if (printer === undefined) return '';
  if (name !== undefined) return printer(list.items.find((item) => item.metadata.name === name));
  if (how === undefined) return printer(list);
  const types = ['ADDED', 'MODIFIED', 'DELETED'];
  const first = how === 'events' ? list.items.map((object) => ({ type: 'ADDED', object })) : list.items;
  const later = how === 'events' ? list.items.map((object, index) => ({ type: types[index], object })) : list.items;
  return printer(...first) + later.map((object) => printer(object)).join('');
}

describe('objectPrinter', () => {
  it.each(recorded.cases)('prints what kubectl does: $command', async (item) => {
    const result = await print(item).then(
      (output) => ({ output, error: undefined }),
      (error) => ({ output: error.output ?? '', error: `error: ${messageOf(error)}`.replace(/(?<!\n)$/, '\n') }),
    );
    expect(result).toEqual({ output: item.output, error: item.error });
  });

  it('leaves the human-readable formats to others', async () => {
    const readFile = () => Promise.resolve('');
    expect(await objectPrinter({ output: '', readFile })).toBeUndefined();
    expect(await objectPrinter({ output: 'wide', formats: getFormats, readFile })).toBeUndefined();
    await expect(objectPrinter({ output: 'wide', readFile })).rejects.toThrow(
      `unable to match a printer suitable for the output format "wide", allowed formats are: ${[...objectFormats].sort()}`,
    );
  });

  it('keeps the order of fields of an object that the command made', async () => {
    const printer = await objectPrinter({ output: 'json', keepsOrder: true, readFile: () => Promise.resolve('') });
    expect(printer?.({ kind: 'Pod', apiVersion: 'v1' })).toBe('{\n    "kind": "Pod",\n    "apiVersion": "v1"\n}\n');
  });
});

describe('printNames', () => {
  const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' } };

  it('says what happened to an object', () => {
    expect(printNames(web, 'created')).toBe('deployment.apps/web created\n');
    expect(printNames(web, 'created', 'client')).toBe('deployment.apps/web created (dry run)\n');
    expect(printNames(web, 'created', 'server')).toBe('deployment.apps/web created (server dry run)\n');
  });

  it('names objects by kind and group', () => {
    expect(nameOf({ apiVersion: 'v1', kind: 'Pod', metadata: {} })).toBe('pod/<unknown>');
    expect(() => nameOf({ metadata: { name: 'x' } })).toThrow('missing apiVersion or kind');
    expect(resourceKind('example.com/v1', 'Widget')).toBe('widget.example.com');
  });
});
