import os from 'node:os';
import path from 'node:path';
import querystring from 'node:querystring';
import url from 'node:url';
import util from 'node:util';
import v8 from 'node:v8';
import { describe, expect, it } from 'vitest';
import * as ourOs from '../../../src/platform/browser/node/os.ts';
import * as ourPath from '../../../src/platform/browser/node/path.ts';
import * as ourQuerystring from '../../../src/platform/browser/node/querystring.ts';
import * as ourUrl from '../../../src/platform/browser/node/url.ts';
import * as ourUtil from '../../../src/platform/browser/node/util.ts';
import * as ourV8 from '../../../src/platform/browser/node/v8.ts';

const theirs = { os, path, querystring, url, util, v8 };
const ours = { os: ourOs, path: ourPath, querystring: ourQuerystring, url: ourUrl, util: ourUtil, v8: ourV8 };

type Case = (modules: typeof theirs) => unknown;

/** The value, or the code and the first sentence of the error. */
function outcomeOf(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return [(error as { code?: string }).code, (error as Error).message.split(/\.\s|\.$/)[0]];
  }
}

const flags = {
  name: { type: 'string' },
  quiet: { type: 'boolean' },
  tag: { type: 'string', multiple: true },
} as const;
const commandLines = [
  '--name a --quiet --tag=1 --tag 2',
  '--name',
  '--name --quiet',
  '--quiet=1',
  '--other',
  '-q',
  'a',
];
const values = [0, -0, NaN, [], [undefined], {}, { a: undefined }, { a: [1] }, { a: [1] }, { a: ['1'] }, null];
const objects = [new Date(1), new Date(2), new Set([1]), new Set([2]), new Map([[1, {}]]), new Map([[1, {}]])];

const cases: Record<string, Case> = {
  'formats values for a log': ({ util }) =>
    util.format('%s has %d', 'a', 2, { deep: { er: { and: { more: 1 } } } }, new Map([['k', [1n, 'x']]])),
  'strips colours': ({ util }) => util.stripVTControlCharacters('\x1b[1;31mred\x1b[0m \x1b]633;D;0\x07'),
  'knows bytes': ({ util }) => [Buffer.of(1), new Uint16Array(1), [1]].map(util.types.isUint8Array),
  'parses flags': ({ util }) =>
    commandLines.map((line) => outcomeOf(() => util.parseArgs({ args: line.split(' '), options: flags }))),
  'compares deeply': ({ util }) =>
    [values, objects].map((all) => all.map((a) => all.map((b) => util.isDeepStrictEqual(a, b)))),
  'turns a callback into a promise': ({ util }) => {
    const half = util.promisify((n: number, done: (error: unknown, half: number) => void) => done(n % 2, n / 2));
    return Promise.allSettled([half(4), half(3)]);
  },
  'parses and writes a query': ({ querystring }) => [
    querystring.parse('?a=1&b=x+y&b=%ED%95%9C&c'),
    querystring.stringify({ a: [1, 'x y'], b: undefined }),
    querystring.unescape('a+b&%41%zz'),
    ...[null, undefined, 1, {}].map((value) => querystring.parse(value as never)),
    ...[null, 'ab', 1].map((value) => querystring.stringify(value as never)),
  ],
  'parses the target of a request': ({ url }) =>
    [
      '/a?b=1#c',
      '/',
      'http://u:p@host:81/a?b',
      'http://web:80/',
      'https://u:80@[::1]:443?a',
      'http://web/a:80',
      'redis://db:6379/0',
    ].flatMap((text) => [{ ...url.parse(text) }, { ...url.parse(text, true) }]),
  'turns a URL into options': ({ url }) => ({ ...url.urlToHttpOptions(new URL('https://u:p%40@[::1]:8/a?b#c')) }),
  'reads paths of Windows': ({ path: { win32 } }) =>
    ['./a/../../b', 'a\\b.txt', '\\a'].map((file) => [
      win32.normalize(file),
      win32.basename(file),
      win32.isAbsolute(file),
    ]),
  'has room in its heap, which a shell asks for': ({ v8 }) => {
    const heap = v8.getHeapStatistics();
    return heap.used_heap_size + heap.external_memory < heap.heap_size_limit;
  },
  'copies a value through bytes': ({ v8 }) => v8.deserialize(v8.serialize({ a: undefined, b: Uint8Array.of(1) })),
};

const casesOfLinux: Record<string, Case> = {
  'numbers signals': ({ os }) => (['SIGKILL', 'SIGTERM', 'SIGSYS'] as const).map((name) => os.constants.signals[name]),
  'turns paths into URLs': ({ url }) => ['/a b/#?%한', '/a/', '/'].map((file) => url.pathToFileURL(file).href),
  'turns URLs into paths': ({ url }) =>
    ['file:///a%20b', 'file://host/a', 'file:///%2F', 'http://a/'].map((one) =>
      outcomeOf(() => url.fileURLToPath(one)),
    ),
};

describe('the browser does as Node.js', () => {
  it.each(Object.entries({ ...cases, ...(process.platform === 'linux' && casesOfLinux) }))('%s', async (_, run) => {
    expect(await run(ours as unknown as typeof theirs)).toEqual(await run(theirs));
  });
});
