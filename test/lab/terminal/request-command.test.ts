// @module-tag core
import { expect, it } from 'vitest';
import { parseRequestCommand } from '../../../src/lab/terminal/request-command.ts';

/** `_` stands for a blank inside a word. */
const parse = (line: string) => parseRequestCommand(line.split(' ').map((word) => word.replaceAll('_', ' ')));

it.each([
  ['curl -sm 3 -o out.txt web/a', { url: 'web/a' }],
  ['curl --unknown value http://web', { url: 'http://web', isPlainGet: false }],
  ['/usr/bin/wget -qO- -T 2 web', { url: 'web' }],
  ['wget -q -O - web', { url: 'web' }],
  ['curl -H Host:_shop.test localhost', { url: 'localhost', host: 'shop.test' }],
  ['curl -sd a=b web', { url: 'web', isPlainGet: false }],
  ['curl -XDELETE web', { url: 'web', isPlainGet: false }],
  ['curl -su me:word web', { url: 'web', isPlainGet: false }],
  ['curl -b a=b web', { url: 'web', isPlainGet: false }],
  ['curl -sH Host:a -H Accept:b web', { url: 'web', host: 'a', isPlainGet: false }],
  ['curl -HAccept:b web', { url: 'web', isPlainGet: false }],
  ['curl me:word@web', { url: 'me:word@web', isPlainGet: false }],
  ['wget --header=Cookie:a web', { url: 'web', isPlainGet: false }],
  ['wget --header=Host:a web', { url: 'web', host: 'a' }],
  ['k -n shop exec -it deploy/a -c main -- curl web', { url: 'web', sender: 'a', namespace: 'shop' }],
  ['kubectl exec a -- sh -c curl_"web"_2>&1_|_head', { url: 'web', sender: 'a' }],
])('finds the request of %s', (line, request) => expect(parse(line)).toEqual({ isPlainGet: true, ...request }));

it.each(['curl --version', 'curl http://a http://b', 'kubectl run a -- curl web', 'kubectl exec a -- ls web'])(
  'finds none in %s',
  (line) => expect(parse(line)).toBeUndefined(),
);
