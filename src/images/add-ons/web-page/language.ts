import { fillPlaceholders, ownValue, withParticles } from '../../../base/index.ts';

/** Translates a string of the Korean bundle, and fills in `{0}`, `{1}` and so on. */
export type Translate = (message: string, ...values: readonly (string | number)[]) => string;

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
  if (best?.code !== 'ko')
    return { language: 'en', strings: {}, t: (message, ...values) => fillPlaceholders(message, values) };

  const { korean } = await import('./korean.ts');
  return {
    language: 'ko',
    strings: korean,
    t: (message, ...values) => withParticles(fillPlaceholders(ownValue(korean, message) ?? message, values)),
  };
}
