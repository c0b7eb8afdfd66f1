import { createTranslate, loadStrings, type Translate } from '../../../base/index.ts';

/** The language of a response. */
export interface PageLanguage {
  readonly language: 'en' | 'ko';
  readonly strings: Readonly<Record<string, string>>;
  readonly t: Translate;
}

/** Chooses English or Korean, whichever an Accept-Language header prefers. */
export async function chooseLanguage(acceptLanguage = ''): Promise<PageLanguage> {
  const [best] = [...acceptLanguage.toLowerCase().matchAll(/(?:^|,) *(en|ko)\b[\w-]*(?: *; *q=([\d.]+))?/g)]
    .map(([, code, weight = '1']) => ({ code, weight: Number(weight) }))
    .filter(({ weight }) => weight > 0)
    .sort((a, b) => b.weight - a.weight);
  const language = best?.code === 'ko' ? 'ko' : 'en';
  const strings = await loadStrings(language);
  return { language, strings, t: createTranslate(strings) };
}
