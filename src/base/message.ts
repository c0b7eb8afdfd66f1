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
  readonly values?: readonly MessageValue[];
}

/** A name, a number or code, which is the same in every language. Or words that need translating too. */
export type MessageValue = string | number | Message;

/** A bundle: the translations of one language, by their English texts. */
export type Strings = Readonly<Record<string, string>>;

/** Translates an English text, and fills in `{0}`, `{1}` and so on. */
export type Translate = (text: string, ...values: readonly (string | number)[]) => string;

/** Makes a message. Pass a literal, so that the tests find it. */
export function message(text: string, ...values: readonly MessageValue[]): Message {
  return values.length === 0 ? { text } : { text, values };
}

/** Only fills in the values. */
export const inEnglish: Translate = (text, ...values) => fillPlaceholders(text, values);

/** Translates with a bundle. A text that it lacks stays English. */
export function createTranslate(strings: Strings): Translate {
  return (text, ...values) => withParticles(fillPlaceholders(ownValue(strings, text) ?? text, values));
}

/** A message in the language of `t`. A string or a number stays as it is. */
export function say(said: MessageValue, t: Translate): string {
  if (typeof said !== 'object') return String(said);
  return t(said.text, ...(said.values ?? []).map((value) => (typeof value === 'object' ? say(value, t) : value)));
}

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
