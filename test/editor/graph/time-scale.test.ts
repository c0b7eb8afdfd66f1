import { describe, expect, it } from 'vitest';
import type { GraphMoment } from '../../../src/editor/protocol/index.ts';
import { joined, labelLefts, nearestTo, placesOf } from '../../../webview/graph/time-line/time-scale.ts';

const at = (seconds: number, type: GraphMoment['type'] = 'progress', text = ''): GraphMoment => ({
  revision: String(100 + seconds),
  timeMs: seconds * 1000,
  type,
  readyPods: 0,
  text,
});

describe('the track of the time line', () => {
  it('keeps the order and draws a long pause no longer than 20 seconds', () => {
    const places = placesOf([at(0), at(20), at(40), at(4000)]);
    const [first = 0, second = 0, third = 0, last = 0] = places;
    expect([first, (third - second) / (second - first), (last - third) / (third - second)]).toEqual([
      0,
      expect.closeTo(1),
      expect.closeTo(1),
    ]);
    expect(last).toBeLessThan(1); // the end of the track is now
  });

  it('finds the nearest moment', () => {
    expect([0, 0.3, 0.4, 1].map((place) => nearestTo([0, 0.2, 0.5], place))).toEqual([0, 1, 2, 2]);
  });

  it('joins the objects of one file to one change', () => {
    const apply = (seconds: number) => at(seconds, 'change', 'apply web.yaml');
    expect(
      joined([apply(0), at(0.1), apply(1), at(2, 'change', 'scale web'), apply(60)]).map(({ timeMs }) => timeMs),
    ).toEqual([100, 1000, 2000, 60_000]);
  });

  it('counts trouble that repeats, and starts again after each change', () => {
    const crash = (seconds: number) => at(seconds, 'trouble', 'web crashed');
    expect(
      joined([crash(1), at(2), crash(3), crash(9), at(10, 'change', 'web changed'), crash(11)]).map(({ text }) => text),
    ).toEqual(['web crashed ×3', '', 'web changed', 'web crashed']);
  });

  it('labels what people did first, and trouble where there is room', () => {
    const marks = [
      at(1, 'trouble', 'web crashed'),
      at(2, 'change', 'web changed'),
      at(3, 'trouble', 'web crashed'),
      at(4, 'trouble', 'shop crashed'),
    ];
    expect(labelLefts(marks, [0, 20, 40, 120], 400, () => 80)).toEqual([undefined, 20, undefined, 120]);
  });

  it('shows a label whole or not at all, and prefers the newer one', () => {
    const marks = [at(1, 'change', 'web created'), at(2, 'change', 'web scaled')];
    expect(labelLefts(marks, [0, 60], 400, () => 80)).toEqual([undefined, 60]);
    expect(labelLefts(marks, [0, 60], 70, () => 80)).toEqual([undefined, undefined]);
  });

  it('ends a label at its mark if the track ends there', () =>
    expect(labelLefts([at(1, 'change', 'web scaled')], [385], 400, () => 80)).toEqual([312]));
});
