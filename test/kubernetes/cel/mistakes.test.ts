import { describe, expect, it } from 'vitest';
import { compile, programOf } from '../../../src/kubernetes/cel/index.ts';

/** The value of an expression, or the first line of its error. */
function outcomeOf(source: string): unknown {
  const checked = compile(source, { variables: new Map() });
  const program = typeof checked === 'string' ? checked : programOf(checked);
  return typeof program === 'string' ? program.split('\n')[0] : program.evaluate(() => undefined).value;
}

describe('an expression', () => {
  it.each([
    ['!-a', "1:3: Syntax error: no viable alternative at input '-a'"],
    ['!-1u', "1:3: Syntax error: no viable alternative at input '-1u'"],
    ['-!true', "1:2: Syntax error: no viable alternative at input '-!'"],
  ])('may not mix ! and - as in %s', (source, problem) => {
    expect(outcomeOf(source)).toBe(`ERROR: <input>:${problem}`);
  });

  it('keeps a backslash before u0041 when it quotes a text', () => {
    expect(outcomeOf(String.raw`'%s'.format([[r'\u0041', '\x01']])`)).toBe(String.raw`["\\u0041", "\x01"]`);
  });
});
