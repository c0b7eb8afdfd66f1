import { expect, it } from 'vitest';
import { offlinePage } from '../../scripts/offline-page.ts';

it.each([
  ['See [the `lab`](docs/cluster.md#nodes).', 'See the `lab` (`docs/cluster.md`).'],
  ['![A graph](media/readme/apply.png)', ''],
  ['[Web](https://example.com/a) and [below](#limits)', '[Web](https://example.com/a) and [below](#limits)'],
  ['`[a](b.md)` and [c](d.md)', '`[a](b.md)` and c (`d.md`)'],
])('the page of an extension without a repository shows %s as %s', (markdown, expected) => {
  expect(offlinePage(markdown).split('\n')[0]).toBe(expected);
});
