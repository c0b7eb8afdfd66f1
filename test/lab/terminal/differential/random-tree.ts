import { gzipSync } from 'node:zlib';
import { tarEnd, tarPadding, writeTarHeader } from '../../../../src/base/index.ts';
import type { Dice } from './dice.ts';

/** A part of a tree. Folders come before what they hold. */
export interface Entry {
  readonly path: string;
  readonly kind: 'file' | 'folder' | 'link' | 'hard link';
  readonly mode: number;
  readonly modifiedMs: number;
  readonly data: Buffer;
  readonly target: string;
}

const lines = [
  ...['a: 1', 'a: 1', 'A: 1', 'b: 2', '  b: 10', '\tc:\t-3', '', '', ' ', 'b: 한글', '😀 é:1', 'a b c', 'x:y:z:'],
  ...[
    '10',
    '9 a',
    '-1.5',
    '1e3',
    '+4',
    '007',
    '2K',
    '1M b',
    '1500',
    'v1.10',
    'v1.9~rc',
    'v1.9.tar',
    '.a',
    'Feb',
    'jan 1',
  ],
];

const contents: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(text),
  (text) => Buffer.from(text),
  (text) => Buffer.from(text.slice(0, -1)),
  (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  (text) => Buffer.from(`\ufeff${text}`),
  (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  (text) => Buffer.from(`${text.replace(/[^\0-~]/g, '')}b: \xc7\xd1\xb1\xdb\n`, 'latin1'), // CP949
  (text) => Buffer.concat([Buffer.from([0, 1, 0xff, 0x80, 0x7f, 0]), Buffer.from(text), Buffer.from([0xe1])]),
];

function randomContent(dice: Dice): Buffer {
  const text = dice.some(0, 8, () => `${dice.pick(lines)}\n`).join('');
  // Longer than a chunk, so that characters and lines are split between two.
  return dice.pick(contents)(dice.chance(0.02) ? `${text}${'한글 1😀'.repeat(1500)}\n${text}` : text);
}

/** A small project. To save time, it lacks most of what the command line can't reach. */
export function randomTree(dice: Dice, line: string): readonly Entry[] {
  const zipped = (data: Buffer): Buffer => {
    const whole = gzipSync(data);
    return dice.chance(0.85)
      ? whole
      : dice.pick([
          whole.subarray(0, 11),
          Buffer.concat([whole, whole]),
          Buffer.concat([whole, Buffer.alloc(40_000)]),
          data,
        ]);
  };
  const named = new Set(['a', 'b', ...line.split(/[\s/=<>|&;()]+|(?<= -[A-Za-z])/)]);
  const reachesAll = /[*한]|^(umask.*)?tar /.test(line) || named.has('.') || named.has('l');
  const entries = randomProject(dice).filter(
    ({ path }) => reachesAll || named.has(path.slice(0, 1)) || /\be\//.test(line),
  );
  if (/zip|zcat/.test(line))
    for (const name of ['a.gz', 'z.gz'])
      if (dice.chance(0.7)) entries.push(file(dice, name, zipped(randomContent(dice))));
  if (line.includes('t.tar')) entries.push(file(dice, 't.tar', randomArchive(dice)));
  if (line.includes('t.tgz')) entries.push(file(dice, 't.tgz', gzipSync(randomArchive(dice))));
  return entries;
}

function randomProject(dice: Dice): readonly Entry[] {
  const other = (kind: Entry['kind'], path: string, mode: number, target = ''): Entry => ({
    ...file(dice, path, Buffer.alloc(0)),
    ...{ kind, mode, target },
  });
  const folder = (path: string) => other('folder', path, dice.chance(0.85) ? 0o755 : dice.pick([0o700, 0o555, 0o777]));
  const link = (path: string, ...targets: string[]) => other('link', path, 0o777, dice.pick(targets));
  const maybe = (probability: number, ...entries: Entry[]) => (dice.chance(probability) ? entries : []);
  return [
    file(dice, 'a'),
    dice.chance(0.05) ? other('hard link', 'b', 0o644, 'a') : file(dice, 'b'),
    file(dice, '한 글.yaml'),
    folder('d'),
    file(dice, 'd/a'),
    ...maybe(0.3, link('d/l', 'a', '../b', 'gone')),
    ...maybe(0.6, folder('d/s'), ...maybe(0.6, file(dice, 'd/s/.f'))),
    folder('e'),
    ...maybe(0.4, dice.chance(0.8) ? file(dice, 'e/a') : folder('e/a')),
    ...maybe(0.3, folder('e/d'), ...maybe(0.7, file(dice, 'e/d/a'))),
    link('l', 'a', 'a', 'b', 'd/a', 'd', 'gone'),
  ];
}

function file(dice: Dice, path: string, data = randomContent(dice)): Entry {
  const mode = dice.chance(0.6) ? 0o644 : dice.pick([0o444, 0o444, 0o444, 0o600, 0o755, 0o755, 0o666, 0o200]);
  return { path, kind: 'file', mode, modifiedMs: Date.UTC(dice.pick([2019, 2020, 2021]), 5), data, target: '' };
}

function randomArchive(dice: Dice): Buffer {
  const prefix = dice.pick(['', '', '', './']);
  const blocks = randomProject(dice).flatMap(({ path, kind, data, target, ...rest }) => {
    const header = {
      ...rest,
      name: prefix + path + (kind === 'folder' ? '/' : ''),
      flag: { file: '0', 'hard link': '1', link: '2', folder: '5' }[kind],
      sizeBytes: data.length,
      target: kind === 'hard link' ? prefix + target : target,
    };
    return [writeTarHeader(header, 'gnu'), data, tarPadding(data.length)];
  });
  return Buffer.concat([...blocks, tarEnd]);
}
