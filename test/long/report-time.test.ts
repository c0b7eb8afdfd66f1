import { expect, it } from 'vitest';
import type { Reading } from '../../src/tools/why/report/values/reading.ts';
import { showParts } from '../tools/why/show-parts.ts';
import { sampleOf } from './sample.ts';

// biome-ignore format: a table
const readings: readonly Reading[] = [
  'text', 'secret', 'name', 'setting', 'script', 'manifest', 'compose', 'dockerfile', 'directives', 'settings', 'lines',
];
// biome-ignore format: a table
const units = [
  ' ', '\n', '- ', 'a', '"a', "'", '"\\', ': a', 'a: |\n', ' #', '---\n', '://a', '{a: ', '[', '&a ', '$(', '${A:-',
  '<<EOF\n', 'a=', '--a ', '\\\n', 'sh -c ', '/a', '@', '?a=', '<a>', 'aB', '\nserver ', '\n- name: key\n- value: a',
  '<<a ', '<<"', 'echo a|', 'base64 <<<a ',
];
const length = 100_000;
const distinct = Array.from({ length: length / 20 }, (_, at) => `key${at}: Value${at}x9`).join('\n');

it.each(sampleOf('readings', readings, 2))('reads hostile input as %s in linear time', (reading) => {
  const texts = [distinct, ...units.map((unit) => `RUN a ${unit.repeat(length / unit.length)}`)];
  const slow = texts.filter((body) => {
    const before = process.cpuUsage();
    showParts([{ body, reading }]);
    // Linear work on these texts takes a few tenths of a second, and quadratic work several seconds.
    return process.cpuUsage(before).user > 3_000_000;
  });
  expect(slow.map((text) => text.slice(0, 30))).toEqual([]);
});
