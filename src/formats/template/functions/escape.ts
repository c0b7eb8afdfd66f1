import { isPrintable } from '../format/quote.ts';
import { printText } from '../format/value-text.ts';
import { type GoValue, goFunction } from '../values.ts';

const html: Readonly<Record<string, string>> = {
  '\0': '\ufffd',
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
};

/** The text to escape: all arguments, as a template prints them. */
function textOf(values: readonly GoValue[]): string {
  return printText(values.map((value) => value ?? '<no value>'));
}

function escapeScript(text: string): string {
  return text.replace(/[\\'"<>&=]|[\0-\x1f]|[^\0-\x7f]/gu, (character) => {
    if (/[\\'"]/.test(character)) return `\\${character}`;
    if (character > '\x7f' && isPrintable(character)) return character;
    return `\\u${(character.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0')}`;
  });
}

function escapeQuery(text: string): string {
  return encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd'))
    .replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+');
}

/** The functions html, js and urlquery. */
export const escapes = {
  html: goFunction(['...any'], (...values) => textOf(values).replace(/[\0"'&<>]/g, (found) => html[found] as string)),
  js: goFunction(['...any'], (...values) => escapeScript(textOf(values))),
  urlquery: goFunction(['...any'], (...values) => escapeQuery(textOf(values))),
};
