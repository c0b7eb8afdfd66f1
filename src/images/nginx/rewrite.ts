import type { Block, Condition, Step } from './block.ts';
import { encodePath } from '../encode-path.ts';
import { type Exchange, matches } from './exchange.ts';
import { findFile, mediaType } from './static-files.ts';
import { type Outcome, redirect } from './error-pages.ts';
import { fill } from './variables.ts';

/** How a script has stopped before its end. After `last`, the location is searched again. */
type Stop = Outcome | 'last' | 'break';

/**
 * Runs the `set`, `rewrite`, `if`, `return` and `break` of a block. Resolves with an outcome, with 'search' if the path
 * has changed so that its location must be searched again, or else with undefined.
 */
export async function runScript(exchange: Exchange, block: Block): Promise<Outcome | 'search' | undefined> {
  const changes = { count: 0 };
  const stop = await runSteps(exchange, block, changes);
  if (typeof stop === 'object') return stop;
  return changes.count > 0 && stop !== 'break' ? 'search' : undefined;
}

async function runSteps(exchange: Exchange, block: Block, changes: { count: number }): Promise<Stop | undefined> {
  for (const step of block.script) {
    let stop: Stop | undefined;
    if (step.name === 'break') return 'break';
    if (step.name === 'return') return returned(exchange, step.status, step.text);
    if (step.name === 'set') {
      const value = await fill(exchange, step.value);
      if (step.variable === 'args') exchange.query = value;
      else exchange.variables.set(step.variable, value);
    } else if (step.name === 'if') {
      if ((await holds(exchange, step.condition)) === step.condition.isNegated) continue;
      if (block.kind === 'location') exchange.block = step.block;
      stop = await runSteps(exchange, step.block, changes);
    } else if (await matches(exchange, step.pattern, exchange.path)) {
      changes.count++;
      stop = await rewrite(exchange, step);
    }
    if (stop !== undefined) return stop;
  }
  return undefined;
}

async function holds(exchange: Exchange, { value, operator, other, pattern }: Condition): Promise<boolean> {
  const text = await fill(exchange, value);
  if (pattern !== undefined) return matches(exchange, pattern, text);
  if (operator === '=') return text === (await fill(exchange, other));
  if (operator === '') return text !== '' && text !== '0';
  const kind = findFile(exchange, text)?.node.kind;
  return operator === '-e' ? kind !== undefined : kind === (operator === '-d' ? 'folder' : 'file');
}

async function returned(exchange: Exchange, status: number, text: string | undefined): Promise<Outcome> {
  if (text === undefined && status >= 300) return { status };
  const body = await fill(exchange, text ?? '');
  if ([301, 302, 303, 307, 308].includes(status)) return redirect(exchange, status, body);
  const type = mediaType(exchange);
  return { response: { status, headers: status === 204 ? [] : [['Content-Type', type]], body } };
}

async function rewrite(
  exchange: Exchange,
  { replacement, flag }: Step & { name: 'rewrite' },
): Promise<Stop | undefined> {
  const isRedirect = flag === 'redirect' || flag === 'permanent' || /^(?:https?:\/\/|\$scheme)/.test(replacement);
  // Groups are decoded, like the path that they come from.
  const encoded = { ...exchange, groups: exchange.groups.map(encodePath) };
  const [pathText = '', ...queryTexts] = replacement.split('?');
  const path = await fill(isRedirect ? encoded : exchange, pathText);
  // The old query follows the new one, unless the replacement ends with a question mark.
  const query = [await fill(encoded, queryTexts[0] ?? ''), replacement.endsWith('?') ? '' : exchange.query]
    .filter((part) => part !== '')
    .join('&');
  if (isRedirect) return redirect(exchange, flag === 'permanent' ? 301 : 302, query === '' ? path : `${path}?${query}`);
  if (path === '') return { status: 500 };
  Object.assign(exchange, { path, query, isChanged: true });
  return flag === 'last' || flag === 'break' ? flag : undefined;
}
