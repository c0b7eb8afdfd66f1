import { fail } from '../errors.ts';
import type { ViState } from '../state.ts';
import type { Position } from '../text/buffer.ts';
import { characterAt } from '../text/characters.ts';
import type { Matcher } from './pattern.ts';
import { Scanner } from './scanner.ts';
import { runStart } from './words.ts';

/** The start of the nearest match after or before a position. Throws ViError if there is none. */
export async function findNext(vi: ViState, matcher: Matcher, from: Position, isBackward: boolean): Promise<Position> {
  const rowCount = vi.buffer.lastRow + 1;
  for (let distance = 0; distance <= rowCount; distance++) {
    const unwrapped = from.row + (isBackward ? -distance : distance);
    const row = (unwrapped + rowCount) % rowCount;
    if (row !== unwrapped && !vi.settings.wrapscan) break;
    const line = vi.buffer.line(row);
    let found: number | undefined;
    for await (const column of matchStarts(matcher, line)) {
      const isWrongSide = isBackward ? column >= from.column : Math.min(column, line.length - 1) <= from.column;
      if (distance === 0 && isWrongSide) continue;
      found = column;
      if (!isBackward) break;
    }
    if (found === undefined) continue;
    if (row !== unwrapped)
      vi.message = isBackward ? 'search hit TOP, continuing at BOTTOM' : 'search hit BOTTOM, continuing at TOP';
    return { row, column: found };
  }
  return fail(`E486: Pattern not found: ${vi.last.pattern}`);
}

async function* matchStarts(matcher: Matcher, line: string): AsyncGenerator<number> {
  let from = 0;
  do {
    const match = await matcher(line, from);
    if (match === undefined) return;
    yield match.start;
    from = Math.max(match.end, match.start + characterAt(line, match.start).length);
  } while (from < line.length);
}

/** What `*` searches for: the next word of the line, or else its next signs. */
export function patternAtCursor(
  { buffer, cursor }: ViState,
  isWholeWord: boolean,
): { pattern: string; start: Position } {
  const rest = buffer.line().slice(cursor.column);
  const wordOffset = rest.search(/[\p{L}\p{N}_]/u);
  const offset = wordOffset < 0 ? rest.search(/\S/) : wordOffset;
  if (offset < 0) fail('E348: No string under cursor');
  const scanner = new Scanner(buffer, { ...cursor, column: cursor.column + offset });
  const { kind } = scanner;
  const start = { ...cursor, column: runStart(scanner) };
  scanner.moveWhile('forward', () => scanner.kind === kind);
  if (scanner.column - start.column > 1000) fail('E339: Pattern too long');
  const word = scanner.line.slice(start.column, scanner.column).replace(/[\\^$.*[~]/g, '\\$&');
  return { pattern: isWholeWord && wordOffset >= 0 ? `\\<${word}\\>` : word, start };
}
