import { expect, it } from 'vitest';
import { isCollapsed, lessonLayout } from '../../../../../src/editor/extension/course/layout/layout-sizes.ts';

it.each([
  [1310, 220, true],
  [1310, 1090, true],
  [1310, 300, false],
  [1310, 1310, false],
  [440, 220, false],
])('in an area of %i px, a lesson of %i px leaves a column collapsed: %s', (width, lesson, expected) =>
  expect(isCollapsed(lessonLayout({ width, height: 700 }, 240, lesson))).toBe(expected),
);
