import { describe, expect, it } from 'vitest';
import { replaceAll } from '../../../scripts/site/vscode-files.ts';

describe("a replacement in VS Code's files", () => {
  const replacements = [{ purpose: 'double', pattern: /<(\d)>/, replace: (digit: string) => `$&${digit}${digit}` }];

  it('changes its one match', () => expect(replaceAll('a<1>b', replacements)).toBe('a$&11b'));

  it('changes each match if it is repeated', () => {
    const repeated = replacements.map((one) => ({ ...one, isRepeated: true as const }));
    expect(replaceAll('<1>a<2>', repeated)).toBe('$&11a$&22');
    expect(() => replaceAll('a', repeated)).toThrow('does not fit');
  });

  it.each(['ab', '<1><2>'])('fails the build for %s', (text) =>
    expect(() => replaceAll(text, replacements)).toThrow("does not fit code-server's files: double"),
  );
});
