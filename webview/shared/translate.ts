import { createTranslate, inEnglish, type Message, say as sayWith, type Translate } from '../../src/base/index.ts';
import type { PanelInit } from '../../src/editor/protocol/index.ts';

let t: Translate = inEnglish;
let current: PanelInit['language'] = 'en';

/** The language that was last set. */
export const pageLanguage = (): PanelInit['language'] => current;

/** Sets the page's language, and its display strings: English → that language. */
export function setLanguage({ language, strings }: Pick<PanelInit, 'language' | 'strings'>): void {
  if (typeof document !== 'undefined') document.documentElement.lang = language; // the handbook has none
  current = language;
  t = createTranslate(strings);
}

/** An English text in the user's language, with {0}, {1} … filled in. */
export function translate(text: string, ...values: readonly (string | number)[]): string {
  return t(text, ...values);
}

/** A message in the user's language. */
export const say = (message: Message): string => sayWith(message, t);
