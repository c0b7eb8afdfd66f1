import { ChartError } from './chart-error.ts';
import { compileGlob } from './glob.ts';

/** True if a file or a whole folder is left out of the chart. The path starts in the chart's folder. */
export type Ignore = (path: string, isFolder: boolean) => boolean;

const rulesMax = 1000;

/** Reads a .helmignore. Hidden files in `templates` are always left out. Throws a ChartError. Helm: pkg/ignore. */
export function parseIgnore(text: string): Ignore {
  const lines = [...text.split('\n'), 'templates/.?*'].map((line) => line.trim());
  const rules = lines.flatMap((rule, index) => (rule === '' || rule[0] === '#' ? [] : [parseRule(rule, index + 1)]));
  if (rules.length > rulesMax)
    throw new ChartError(`.helmignore has more than ${rulesMax} rules`, { file: '.helmignore' });
  return (path, isFolder) => rules.some((rule) => rule(path, isFolder));
}

function parseRule(rule: string, line: number): Ignore {
  const place = { file: '.helmignore', line };
  if (rule.includes('**')) throw new ChartError('double-star (**) syntax is not supported', place);
  const pattern = rule.replace(/^!|\/$/g, '');
  const matches = compileGlob(pattern.replace(/^\//, ''), 'path');
  if (matches === undefined) throw new ChartError('syntax error in pattern', place);
  // Unlike in .gitignore, `!a` leaves out everything that is not a.
  return (path, isFolder) =>
    rule.startsWith('!') !==
    ((isFolder || !rule.endsWith('/')) &&
      matches(pattern.includes('/') ? path : path.slice(path.lastIndexOf('/') + 1)));
}
