import { portNameErrors } from '../../../kubernetes/api/index.ts';

/** Words by which people know a port. If a long name has one, the word is name enough. */
const usualNames = ['https', 'http', 'grpc', 'metrics', 'web', 'api', 'admin'];

/** A short name for a port whose name is too long. Undefined if all good ones are taken by other ports. */
export function shortPortName(name: string, taken: ReadonlySet<string>): string | undefined {
  const words: readonly string[] = name.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const beginnings = words.map((_, index) => words.slice(0, words.length - index).join('-'));
  const cut = words.join('-').slice(0, 15).replace(/-$/, '');
  return [...usualNames.filter((usual) => words.includes(usual)), ...beginnings, cut].find(
    (candidate) => !taken.has(candidate) && portNameErrors(candidate).length === 0,
  );
}
