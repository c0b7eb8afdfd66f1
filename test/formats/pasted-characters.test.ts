import { expect, it } from 'vitest';
import { argumentsHint, fileHint, showInvisible } from '../../src/formats/index.ts';

it('shows what has no shape of its own, and leaves letters, quotes and dashes', () => {
  expect(showInvisible('가\u00a0\u200b\u3000\ufeff\u3164 “a” – b')).toBe(
    '가\\u00a0\\u200b\\u3000\\ufeff\\u3164 “a” – b',
  );
});

it.each([
  ['–f', 'the argument "–f" has a long dash (\\u2013)', 'Type a plain "-" (or "--") in its place.'],
  ['-–image=a', 'the argument "-–image=a" has a long dash (\\u2013)', 'Type a plain "-" (or "--") in its place.'],
  ['app=“web”', 'the argument "app=“web”" has a curly quote (\\u201c)', 'Type a plain " in its place.'],
  ['get\u00a0pods', 'the argument "get\\u00a0pods" has a no-break space (\\u00a0)', 'Type a plain space in its place.'],
  ['pods\u200b', 'the argument "pods\\u200b" has a zero-width space (\\u200b)', 'Delete it.'],
])('names the character in the argument %j', (arg, what, remedy) => {
  expect(argumentsHint(['a', arg])).toBe(`hint: ${what}, as text from a web page or PDF often does. ${remedy}`);
});

it.each(['{spec:{replicas:3}}', '--patch={spec: {replicas: 3}}', '-p=[{op:remove,path:/a}]', "'{a:b}'"])(
  'says that %j has lost its quotes',
  (arg) => expect(argumentsHint([arg])).toMatch(/^hint: the JSON in an argument has no double quotes/),
);

it('has no hint for a very long flag, and does not hang on it', () => {
  expect(argumentsHint([`-${'a'.repeat(1_000_000)}`])).toBeUndefined();
});

it.each(['note=it’s late – go home', '{"spec":{}}', 'jsonpath={.items[0:1]}', '{range .items[*]}', '가게'])(
  'has no hint for the argument %j',
  (arg) => expect(argumentsHint([arg])).toBeUndefined(),
);

it.each([
  ['a:\n\u00a0\u00a0b: c', 'no-break space'],
  ['a:\n  image: “nginx”', 'curly quote'],
  ['a:\n    – name: b', 'long dash'],
  ['a:\n    ‘b’: c', 'curly quote'],
  ['FROM a\nCMD [“node”]', 'curly quote'],
  ['FROM a\nRUN apk add –no-cache b', 'long dash'],
  ['a:\n  b： c', 'full-width colon'],
])('names the line and the character in the file %j', (text, kind) => {
  expect(fileHint(text, 'a.yaml')).toContain(`hint: line 2 of a.yaml has a ${kind} (`);
});

it.each(['# a\u00a0b', 'a: b # “c”', 'a: "b\u00a0c"', 'a: it’s late – go home', 'a: 그는 “안녕” 했다'])(
  'has no hint for the prose in %j',
  (text) => expect(fileHint(text, 'a.yaml')).toBeUndefined(),
);
