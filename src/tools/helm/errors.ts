import { type Message, serverText } from '../../base/index.ts';
import { textInside } from '../kubectl/index.ts';

/** Ends a command. The message is Helm's. The hint is ours, and is printed below it. */
class HelmError extends Error {
  readonly hint: Message | undefined;
  constructor(message: string, hint?: Message) {
    super(message);
    this.hint = hint;
  }
}

/** Ends the command with exit code 1. */
export function fail(message: string, hint?: Message): never {
  throw new HelmError(message, hint);
}

/** The hint of an error, if it has one. */
export const hintOf = (error: unknown): Message | undefined => (error instanceof HelmError ? error.hint : undefined);

/** Puts words before an error's message, and keeps its hint. */
export const wrapped = (words: string, error: unknown) =>
  new HelmError(`${words}: ${textInside(error)}`, hintOf(error));

/** For `catch`: throws the error again with these words before it. */
export const failWith =
  (words: string) =>
  (error: unknown): never => {
    throw wrapped(words, error);
  };

/** Throws the errors as one, if there are any. */
export function failWithAll(errors: readonly unknown[], separator: string, words = ''): void {
  if (errors.length > 0) fail(words + errors.map(textInside).join(separator), errors.map(hintOf).find(Boolean));
}

/** A feature that only the real helm has. Its hint depends on where helm runs. */
export class MissingFeatureError extends Error {}

/** Refuses something that only the real helm has. */
export function lacking(what: string): never {
  throw new MissingFeatureError(serverText("Drydock's built-in helm does not have {0}", what));
}
