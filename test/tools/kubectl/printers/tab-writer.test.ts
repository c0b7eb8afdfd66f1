import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { describeColumns, tableColumns, TabWriter } from '../../../../src/formats/tab-writer.ts';

/** What Go's own tab writer made of some texts: what was written, and what came out at the flush after each. */
interface Recorded {
  readonly minWidth: number;
  readonly padding: number;
  readonly rememberWidths: boolean;
  readonly writes: readonly string[];
  readonly flushes: readonly string[];
}

const recorded = JSON.parse(
  readFileSync(new URL('testdata/tab-writer.json', import.meta.url), 'utf8'),
) as readonly Recorded[];

describe('the tab writer', () => {
  it.each(recorded)("aligns $writes as Go's own does", ({ writes, flushes, ...options }) => {
    const writer = new TabWriter(options);
    const ours = writes.map((text) => {
      writer.write(text);
      return writer.flush();
    });
    expect(ours).toEqual(flushes);
  });

  it('has the columns of kubectl get and of kubectl describe', () => {
    const aligned = [tableColumns, describeColumns].map((options) => {
      const writer = new TabWriter(options);
      writer.write('a\tb\nlonger\tc\n');
      return writer.flush();
    });
    expect(aligned).toEqual(['a        b\nlonger   c\n', 'a       b\nlonger  c\n']);
  });
});
