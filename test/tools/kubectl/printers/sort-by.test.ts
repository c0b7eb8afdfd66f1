import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { messageOf } from '../../../../src/base/index.ts';
import { sortObjects, sortRows } from '../../../../src/tools/kubectl/printers/sort-by.ts';

interface Named {
  readonly metadata: { readonly name: string };
}

/** In which order kubectl 1.33 printed the objects of a server that answers nothing else. */
interface Recorded {
  readonly lists: Readonly<Record<string, { readonly items: readonly Named[] }>>;
  readonly sorts: readonly {
    readonly command: string;
    readonly what: string;
    readonly field: string;
    /** Whether the server sent a Table. */
    readonly rows?: boolean;
    readonly names?: readonly string[];
    readonly error?: string;
  }[];
}

const recorded: Recorded = JSON.parse(readFileSync(new URL('../testdata/objects.json', import.meta.url), 'utf8'));

function sort({ what, field, rows }: Recorded['sorts'][number]): readonly Named[] {
  const items = recorded.lists[what]?.items ?? [];
  if (rows !== true) return sortObjects(items, field);
  return sortRows(
    items.map((object) => ({ cells: [], object })),
    field,
  ).map(({ object }) => object as Named);
}

describe('--sort-by', () => {
  it.each(recorded.sorts)('orders as kubectl does: $command', (item) => {
    const result: { names?: readonly string[]; error?: string } = {};
    try {
      result.names = sort(item).map(({ metadata }) => metadata.name);
    } catch (error) {
      result.error = messageOf(error);
    }
    expect(result).toEqual(item.error === undefined ? { names: item.names ?? [] } : { error: item.error });
  });

  it('keeps the order of equal objects in a long list', () => {
    const objects = Array.from({ length: 40 }, (_, index) => ({ index, group: index % 3 }));
    const sorted = sortObjects(objects, '.group');
    expect(sorted.map(({ index }) => index)).toEqual(
      [0, 1, 2].flatMap((group) => objects.filter((object) => object.group === group).map(({ index }) => index)),
    );
  });

  it('sorts whole numbers among others, which upstream refuses', () => {
    expect(sortObjects([{ size: 2 }, { size: 1.5 }], 'size')).toEqual([{ size: 1.5 }, { size: 2 }]);
  });
});
