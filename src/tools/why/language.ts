import { fillPlaceholders, ownValue, withParticles } from '../../base/index.ts';
import type { Machine } from '../shared/index.ts';
import type { Say } from './report.ts';

/** The language of the lab's terminal, or else the system's. */
export function defaultLanguage({ environment }: Machine): 'en' | 'ko' {
  const locale =
    environment['DRYDOCK_LANGUAGE'] ||
    environment['LC_ALL'] ||
    environment['LANG'] ||
    new Intl.DateTimeFormat().resolvedOptions().locale;
  return /^ko(?![a-z])/.test(locale) ? 'ko' : 'en';
}

/** Translates with the editor's own texts. They are loaded only for Korean. */
export async function loadLanguage(language: 'en' | 'ko'): Promise<Say> {
  if (language === 'en') return ({ text, values = [] }) => fillPlaceholders(text, values);
  const { korean } = await import('./korean.ts');
  return ({ text, values = [] }) => withParticles(fillPlaceholders(ownValue(korean, text) ?? text, values));
}
