import type { Strings } from './message.ts';

/** The languages that Drydock speaks. */
export type Language = 'en' | 'ko';

/** The language of a command line: that of Drydock's terminal, or else that of the locale. */
export function languageOf(
  environment: Readonly<Record<string, string | undefined>>,
  defaultLocale: () => string = () => 'en',
): Language {
  const locale = environment['DRYDOCK_LANGUAGE'] || environment['LC_ALL'] || environment['LANG'] || defaultLocale();
  return /^ko(?![a-z])/.test(locale) ? 'ko' : 'en';
}

/** The system's locale, also on Windows. The first call is slow, because it loads ICU's data. */
export const systemLocale = (): string => new Intl.DateTimeFormat().resolvedOptions().locale;

/** The bundle of a language. English loads nothing. */
export async function loadStrings(language: Language): Promise<Strings> {
  return language === 'ko' ? (await import('./korean.ts')).korean : {};
}
