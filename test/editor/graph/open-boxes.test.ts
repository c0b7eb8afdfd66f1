import { expect, it } from 'vitest';
import type { App, Census } from '../../../src/editor/graph/index.ts';
import { OpenBoxes } from '../../../webview/graph/box/open-boxes.ts';
import type { Trouble } from '../../../webview/graph/reasons.ts';

it('moves a box that has opened by itself to the pod that is the problem now, but not one that the user chose', () => {
  const app = { id: 'web' } as App;
  const census = { apps: [app], podOf: () => ({}) } as unknown as Census;
  const boxes = new OpenBoxes();
  const shownFor = (about: string): string | undefined => {
    boxes.follow(census, [{ app, about } as Trouble], [], true);
    return boxes.abouts.get(app.id);
  };
  expect(['old', 'new'].map(shownFor)).toEqual(['old', 'new']);
  boxes.open(app, 'old');
  expect(shownFor('new')).toBe('old');
});
