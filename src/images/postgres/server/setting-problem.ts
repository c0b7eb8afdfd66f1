import type { Problem, Setting } from './engine-events.ts';

/** A setting's problem, as the postmaster reports it. `more` are further lines, such as a HINT. */
export function settingProblem({ place }: Pick<Setting, 'place'>, text: string, ...more: readonly string[]): Problem {
  if (place === undefined) return { text, report: [`FATAL:  ${text}`, ...more].join('\n') };
  const located = text.startsWith('unrecognized') ? `${text} in file "${place.path}" line ${place.line}` : text;
  const end = `FATAL:  configuration file "${place.path}" contains errors`;
  return { text: located, report: [`LOG:  ${located}`, ...more, end].join('\n') };
}
