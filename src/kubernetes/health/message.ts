/**
 * A sentence for the user, with places for values: `There is no image called “{0}”.` The English text is the key of its
 * translations, so that whoever shows the message can show it in the user's language.
 */
export interface Message {
  readonly text: string;
  readonly values?: readonly (string | number)[];
}

/** Makes a message. Values are names, numbers and code, which are the same in every language. */
export function message(text: string, ...values: readonly (string | number)[]): Message {
  return values.length === 0 ? { text } : { text, values };
}
