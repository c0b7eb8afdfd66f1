const crlf = (text: string): string => text.replaceAll('\n', '\r\n');

/** The bytes of a text as editors and shells on Windows save it, by the name of the form. */
export const savedForms: Readonly<Record<string, (text: string) => Buffer>> = {
  crlf: (text) => Buffer.from(crlf(text)),
  bom: (text) => Buffer.from(`\ufeff${text}`),
  'utf-16le': (text) => Buffer.from(`\ufeff${crlf(text)}`, 'utf16le'),
  'utf-16be': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};

/** A text in CP949. Besides ASCII, it may have only the word 한글. */
export const inCp949 = (text: string): Buffer => Buffer.from(text.replaceAll('한글', '\xc7\xd1\xb1\xdb'), 'latin1');
