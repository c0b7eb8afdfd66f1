// What expect-cause.ts does for a reason, for the whole output of `drydock why`.
import { expect, vi } from 'vitest';
import { parseFlags } from '../../../src/tools/shared/index.ts';
import type { Findings } from '../../../src/tools/why/findings.ts';
import { explain, flags, type runWhy } from '../../../src/tools/why/run-why.ts';
import type { RequestHop } from '../../../src/why/index.ts';
import { type CauseFacts, factsOf } from '../../why/expect-cause.ts';

/** What an answer claims, without its wording. */
export interface AnswerFacts {
  readonly exitCode: number;
  /** The hop at which a request has failed. */
  readonly failsAt?: RequestHop['type'];
  readonly causes: readonly CauseFacts[];
}

/** Asks with `run` in place of `runWhy`, and resolves with the output. */
type Ask = (run: typeof runWhy) => Promise<unknown>;
type Values = Parameters<typeof explain>[0];

/** Checks the facts of one answer, and then its wording. */
export async function expectAnswer(ask: Ask, facts: AnswerFacts): Promise<void> {
  expect(await askForFacts(ask, facts)).toMatchSnapshot();
}

/** Asks until an answer has the facts, and checks its wording. */
export async function awaitAnswer(ask: Ask, facts: AnswerFacts): Promise<void> {
  expect(await vi.waitFor(() => askForFacts(ask, facts), { timeout: 30_000, interval: 300 })).toMatchSnapshot();
}

async function askForFacts(ask: Ask, facts: AnswerFacts): Promise<unknown> {
  let found: Findings | undefined;
  let exitCode: number | undefined;
  const output = await ask(async (machine, args) => {
    const parsed = parseFlags(flags, args);
    const values = parsed.values as Values;
    const findInScope: Values['findInScope'] = async (...question) => (found = await values.findInScope(...question));
    return (exitCode = await explain({ ...values, findInScope }, machine, parsed.positional));
  });

  const failsAt = found?.request?.path.find(({ failure }) => failure)?.type;
  expect({ exitCode, ...(failsAt && { failsAt }), causes: found?.reasons.map(factsOf) }).toStrictEqual(facts);
  return output;
}
