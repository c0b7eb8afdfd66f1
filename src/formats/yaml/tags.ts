import type { Cursor } from './cursor.ts';
import { skipComment } from './scan-text.ts';
import { type Mark, yamlError } from './yaml-error.ts';

const corePrefix = 'tag:yaml.org,2002:';
const uri = /[-\w;/?:@&=+$,.!~*'()[\]%]*/y;

/** Takes a tag as it is written: `!!str`, `!local` or `!<uri>`. */
export function scanTag(cursor: Cursor): string {
  const start = cursor.take(/!<|!(?:[\w-]*!)?/y);
  const rest = cursor.take(uri);
  if (rest === '' && start !== '!') cursor.fail('did not find expected tag URI');
  if (/%(?![\da-f]{2})/i.test(rest)) cursor.fail('did not find URI escaped octet');
  const end = start === '!<' ? cursor.take(/>/y) || cursor.fail("did not find the expected '>'") : '';
  if (!cursor.isBlank(0)) cursor.fail('did not find expected whitespace or line break');
  return start + rest + end;
}

/** Takes a line such as `%YAML 1.1`. Returns its words without the `%`, with one space between them. */
export function scanDirective(cursor: Cursor): string {
  const name = cursor.take(/%[\w-]*/y).slice(1) || cursor.fail('could not find expected directive name');
  if (!cursor.isBlank(0)) cursor.fail('found unexpected non-alphabetical character');
  const take = (pattern: RegExp, problem: string): string => {
    cursor.skipBlanks(true);
    return cursor.take(pattern) || cursor.fail(problem);
  };
  if (name !== 'YAML' && name !== 'TAG') cursor.fail('found unknown directive name');
  const words =
    name === 'YAML'
      ? [take(/\d+\.\d+/y, 'did not find expected version number')]
      : [take(/!(?:[\w-]*!)?/y, "did not find expected '!'"), take(uri, 'did not find expected tag URI')];
  cursor.skipBlanks(true);
  skipComment(cursor);
  if (cursor.next !== '' && !cursor.takeBreak()) cursor.fail('did not find expected comment or line break');
  return [name, ...words].join(' ');
}

/** The directives of one document. */
export class Directives {
  /** The prefix of each tag handle, and the version under `YAML`. */
  private readonly known = new Map<string, string>();

  add(directive: string, mark: Mark): void {
    const [name = '', first = '', prefix = ''] = directive.split(' ');
    const key = name === 'TAG' ? first : name;
    if (this.known.has(key)) throw yamlError(`found duplicate %${name} directive`, mark, mark.line);
    if (name === 'YAML' && first !== '1.1') throw yamlError('found incompatible YAML document', mark, mark.line);
    this.known.set(key, prefix);
  }

  /** The meaning of a written tag. YAML's own tags get their short form, such as `!!int`. */
  resolve(written: string, mark: Mark): string {
    const [start = ''] = /^!<|^!(?:[\w-]*!)?/.exec(written) ?? [];
    const prefix = start === '!<' ? '' : (this.known.get(start) ?? { '!': '!', '!!': corePrefix }[start]);
    if (prefix === undefined) throw yamlError('found undefined tag handle', mark, mark.line);
    const tag = written === '!' ? written : prefix + written.slice(start.length, start === '!<' ? -1 : undefined);
    return tag.startsWith(corePrefix) ? `!!${tag.slice(corePrefix.length)}` : tag;
  }
}
