import { messageOf } from './caught-error.ts';
import { withParticles } from './korean-particles.ts';
import { ownValue } from './own-value.ts';
import { fillPlaceholders } from './text.ts';

/**
 * A sentence for the user, with places for values: `There is no image called “{0}”.` The English text is the key of its
 * translations, so that whoever shows the message can show it in the user's language.
 */
export interface Message {
  readonly text: string;
  readonly values?: readonly (string | number)[];
}

/** A bundle: the translations of one language, by their English texts. */
export type Strings = Readonly<Record<string, string>>;

/** Translates an English text, and fills in `{0}`, `{1}` and so on. */
export type Translate = (text: string, ...values: readonly (string | number)[]) => string;

/** Makes a message. Values are names, numbers and code, which are the same in every language. */
export function message(text: string, ...values: readonly (string | number)[]): Message {
  return values.length === 0 ? { text } : { text, values };
}

/** Only fills in the values. */
export const inEnglish: Translate = (text, ...values) => fillPlaceholders(text, values);

/** Translates with a bundle. A text that it lacks stays English. */
export function createTranslate(strings: Strings): Translate {
  return (text, ...values) => withParticles(fillPlaceholders(ownValue(strings, text) ?? text, values));
}

/** A message in the language of `t`. */
export const say = ({ text, values = [] }: Message, t: Translate): string => t(text, ...values);

/** An error that `sayError` can translate, for code that does not know the user's language. */
export class MessageError extends Error {
  readonly reason: Message;
  constructor(reason: Message) {
    super(say(reason, inEnglish));
    this.reason = reason;
  }
}

/** The text of any error. That of a MessageError is in the language of `t`. */
export function sayError(error: unknown, t: Translate): string {
  return error instanceof MessageError ? say(error.reason, t) : messageOf(error);
}
