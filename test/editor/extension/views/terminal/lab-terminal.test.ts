import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { isFailedKubectl } from '../../../../../src/editor/extension/views/terminal/failed-kubectl.ts';
import { parseShellEvent } from '../../../../../src/editor/extension/runtime/parse-shell-event.ts';
import { quoteCommand, syntaxOf } from '../../../../../src/formats/index.ts';
import { ProtocolError } from '../../../../../src/formats/messages/index.ts';
import { needsPosix } from '../../../../support/needs.ts';

describe('a message of the terminal’s process', () => {
  const file = path.resolve('a.yaml');
  it.each([
    { type: 'output', text: 'x'.repeat(100_000) },
    { type: 'ended', command: 'false', exitCode: 1 },
    { type: 'edit', file },
    { type: 'edit', file, id: 1 },
    { type: 'console', args: ['ssh'], folder: file },
    { type: 'perform', id: 1, action: { name: 'browser', scheme: 'http', port: 30080 } },
  ])('is accepted: $type', (message) => expect(parseShellEvent(message)).toStrictEqual(message));
  it.each([
    null,
    { type: 'constructor' },
    { type: 'output', text: 1 },
    { type: 'ended', command: 'false', exitCode: '1' },
    { type: 'edit', file: 'a.yaml' },
    { type: 'edit', file, id: -1 },
    { type: 'console', args: [], folder: file },
    { type: 'console', args: [1], folder: file },
    { type: 'perform', id: 1, action: { name: 'kill' } },
    { type: 'perform', id: 1, action: { name: 'browser', scheme: 'file', port: 1 } },
  ])('is refused: %j', (message) => expect(() => parseShellEvent(message)).toThrow(ProtocolError));
});

describe('a command for the system’s shell', () => {
  const words = ["it's", 'a b', '$(date)', '`x`', 'a\\', '', '한글', '*', '~', 'a&b', '"'];
  it('gives sh the same words', needsPosix, () => {
    const line = quoteCommand(['printf', '%s\\n', ...words], 'posix') ?? '';
    expect(execFileSync('/bin/sh', ['-c', line], { encoding: 'utf8' })).toBe(`${words.join('\n')}\n`);
  });
  it('is quoted for PowerShell and cmd', () => {
    expect(quoteCommand(['my tool', '-a.b', "it's", '$x', '-v'], syntaxOf('C:\\pwsh.exe'))).toBe(
      "& 'my tool' '-a.b' 'it''s' '$x' -v",
    );
    expect(quoteCommand(['ssh', 'a&b', 'C:\\a b\\'], syntaxOf('C:\\cmd.exe'))).toBe('ssh "a&b" "C:\\a b\\\\"');
  });
  it('is not typed if a word would press a key, or cmd would change it', () => {
    expect(quoteCommand(['ssh', 'a\rb'], 'posix')).toBeUndefined();
    expect(quoteCommand(['ssh', '%PATH%'], 'cmd')).toBeUndefined();
  });
});

it.each([
  ['kubectl get pods', 127, {}, true],
  ['kubectl get pods', 0, {}, false],
  ['kubectl get pods -w', 130, {}, false],
  ['kubectl get pods', undefined, {}, false],
  ['kubectx', 1, {}, false],
  ['kubectl get pods', 1, { env: { DRYDOCK_BIN: 'bin' } }, false],
  ['kubectl get pods', 1, { pty: {} }, false],
])('offers the Drydock terminal after “%s” with %s in %j: %s', (value, exitCode, creationOptions, isOffered) => {
  const event = { terminal: { creationOptions }, execution: { commandLine: { value } }, exitCode };
  expect(isFailedKubectl(event as never)).toBe(isOffered);
});
