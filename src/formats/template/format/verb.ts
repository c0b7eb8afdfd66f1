/** A verb such as %-5d, with its flags, width and precision. */
export interface Verb {
  readonly letter: string;
  readonly minus: boolean;
  readonly plus: boolean;
  readonly sharp: boolean;
  readonly space: boolean;
  readonly zero: boolean;
  readonly width: number | undefined;
  readonly precision: number | undefined;
  /** `%#v`: formats values as Go source. */
  readonly asSource: boolean;
  /** `%+v`: adds the field names of structs. */
  readonly withNames: boolean;
}

/** `%v` without flags. */
export const plain: Verb = {
  letter: 'v',
  minus: false,
  plus: false,
  sharp: false,
  space: false,
  zero: false,
  width: undefined,
  precision: undefined,
  asSource: false,
  withNames: false,
};

/** Fills a text up to the verb's width, with spaces or with zeros on the left. */
export function pad(text: string, verb: Verb): string {
  if (!verb.width) return text;
  const missing = verb.width - [...text].length;
  if (missing <= 0) return text;
  if (verb.minus) return text + ' '.repeat(missing);
  return (verb.zero ? '0' : ' ').repeat(missing) + text;
}
