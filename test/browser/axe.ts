import { readFileSync } from 'node:fs';
import type { Frame, Page } from 'playwright-core';
import { settle } from './objects-page.ts';

/** Runs these rules, or axe-core's default ones with its best practices. Returns a line for each offending element. */
export async function findViolations(page: Page | Frame, rules?: readonly string[]): Promise<readonly string[]> {
  if (await page.evaluate('globalThis.axe === undefined'))
    await page.evaluate(readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8'));
  await settle(page);
  return page.evaluate(`axe.run({ runOnly: ${JSON.stringify(rules)}, resultTypes: ['violations'] }).then(({ violations }) =>
    violations.flatMap(({ id, nodes }) =>
      nodes.map(({ target, any, all, none }) => id + ' at ' + target + ': ' + [...any, ...all, ...none][0].message)))`);
}
