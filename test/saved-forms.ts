const utf16 = (text: string) => Buffer.from(text, 'utf16le');
const crlf = (text: string) => text.replaceAll('\n', '\r\n');

/** The ways in which Windows and its programs save a text. */
export const savedForms: Readonly<Record<string, (text: string) => Uint8Array>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with BOM and CRLF': (text) => Buffer.from(`\ufeff${crlf(text)}`),
  'joined files with BOMs': (text) => Buffer.from(text.replace(/^(?=.)/gm, '\ufeff')),
  'UTF-16 of PowerShell': (text) => utf16(`\ufeff${crlf(text)}`),
  'UTF-16 BE': (text) => utf16(`\ufeff${text}`).swap16(),
};

/** A text in CP949. Its only Korean word must be 가게. */
export const asCp949 = (text: string): Uint8Array => Buffer.from(text.replaceAll('가게', '\xb0\xa1\xb0\xd4'), 'latin1');
