import { expect, it } from 'vitest';
import { type GoUrl, parseGoUrl, parseRequestUri, splitUrlHost } from '../../src/formats/index.ts';

const problemOf = (url: GoUrl): string | undefined => ('problem' in url ? url.problem : undefined);

// The messages are those of Go 1.26.
it.each([
  ['https://a\x01b', 'parse "https://a\\x01b": net/url: invalid control character in URL'],
  ['https://%41.com/', 'parse "https://%41.com/": invalid URL escape "%41"'],
  ['https://a%25b/', undefined],
  ['https://%c3%a9.com/', undefined],
  ['https://u%zz@a/', 'parse "https://u%zz@a/": invalid URL escape "%zz"'],
  ['https://u^@a/', 'parse "https://u^@a/": net/url: invalid userinfo'],
  ['https://a/#%zz', 'parse "https://a/#%zz": invalid URL escape "%zz"'],
  ['https://a:x/', 'parse "https://a:x/": invalid port ":x" after host'],
  [':a', 'parse ":a": missing protocol scheme'],
  ['*', undefined],
  ['a:b', undefined],
])('Parse and ParseRequestURI agree on %j', (text, problem) => {
  expect([parseGoUrl(text), parseRequestUri(text)].map(problemOf)).toEqual([problem, problem]);
});

it.each([
  ['', 'parse "": empty url'],
  ['a/b', 'parse "a/b": invalid URI for request'],
  ['https://a/#\x01', 'parse "https://a/#\\x01": net/url: invalid control character in URL'],
])('only ParseRequestURI refuses %j', (text, problem) => {
  expect([parseGoUrl(text), parseRequestUri(text)].map(problemOf)).toEqual([undefined, problem]);
});

it.each([
  ['a', 'a', ''],
  ['a:', 'a', ''],
  ['a:80', 'a', '80'],
  ['[::1]', '::1', ''],
  ['[::1]:80', '::1', '80'],
])('splits the host %s', (host, hostname, port) => {
  expect(splitUrlHost(host)).toEqual({ hostname, port });
});
