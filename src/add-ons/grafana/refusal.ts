import { inEnglish, messageOf, type Translate } from '../../base/index.ts';

/** An error that the user can correct. It is explained in the language of the request. */
export class Refusal extends Error {
  readonly explain: (t: Translate) => string;

  constructor(explain: (t: Translate) => string) {
    super(explain(inEnglish));
    this.explain = explain;
  }
}

/** The message of any error, translated if it is a Refusal. */
export function explainError(error: unknown, t: Translate): string {
  return error instanceof Refusal ? error.explain(t) : messageOf(error);
}
