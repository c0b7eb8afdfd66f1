// @module-tag mocks-vscode
import { marked } from 'marked';
import { expect, it, vi } from 'vitest';
import { variableLines, withOnlyColours, withoutControls } from '../../src/base/index.ts';
import { createReporter, OnlyInLab } from '../../src/editor/extension/ui/report-errors.ts';
import { toMarkdown } from '../../src/editor/language/lsp-forms.ts';

const shown = vi.hoisted((): string[] => []);
vi.mock('vscode', () => {
  const show = async (message: string) => void shown.push(message);
  const window = { showErrorMessage: show, showWarningMessage: show };
  return { CancellationError: class extends Error {}, l10n: { t: String }, window };
});

it.each([Error, OnlyInLab])('shows the link in an error as text (%#)', (Kind) => {
  createReporter({ error() {} } as never, () => undefined).complain(new Kind('denied: [Fix](command:drydock.reset)'));
  expect(shown.splice(0)).toEqual(['denied: [Fix] (command:drydock.reset)']);
});

it.each(['[a](command:b)', '![a](b.png)', '![a][b]\n\n[b]: c.png', '[a]\n\n> [a]:\n> command:b'])(
  'makes no link or image of %j in a hover',
  (text) => {
    const hasLink = (markdown: string) => /<(a|img) /.test(marked.parse(markdown, { async: false }));
    expect([hasLink(text), hasLink(toMarkdown(text).value)]).toEqual([true, false]);
  },
);

it('keeps the colours of a log, drops its cursor movements, and shows other sequences as text', () => {
  expect(withOnlyColours('\x1b[31m빨강\x1b(B\x1b[m\x1b[2K\t\r\x1b]52;c;eA==\x07\x1b\x1b]8;;a\x9d0;b\r')).toBe(
    '\x1b[31m빨강\x1b[m\t␍␛]52;c;eA==␇␛␛]8;;a\ufffd0;b',
  );
});

it('writes a message for a terminal as one plain line', () => {
  expect(withoutControls('a\r\n\x1b[2J\x9bb')).toBe('a   [2J b');
});

it('refuses a value that cmd would expand, and quotes curly quotes for PowerShell', () => {
  expect(() => variableLines({ A: 'a%PATH%' }, 'cmd')).toThrow(
    `cmd can't quote the "%" in A="a%PATH%": use --shell powershell, or a folder without it`,
  );
  expect(() => variableLines({ A: 'a"&b' }, 'cmd')).toThrow("cmd can't quote");
  expect(variableLines({ A: 'O’Neil %PATH%' }, 'powershell')).toEqual(["$env:A = 'O’’Neil %PATH%'"]);
});
