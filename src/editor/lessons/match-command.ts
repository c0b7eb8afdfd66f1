/** Stands for the unknown value in a template. */
export const slot = '\0';

/** A longer line is a pasted script, not a step's command. */
const lineLengthMax = 2000;

const longNames: ReadonlyMap<string, string> = new Map(
  Object.entries({
    k: 'kubectl',
    bash: 'sh',
    cm: 'configmap',
    deploy: 'deployment',
    no: 'node',
    ns: 'namespace',
    po: 'pod',
    rc: 'replicationcontroller',
    rs: 'replicaset',
    sa: 'serviceaccount',
    sts: 'statefulset',
    svc: 'service',
  }),
);

/** What a text has in place of the template's slot. Undefined if the rest differs, or there is not exactly one slot. */
export function matchText(template: string, text: string): string | undefined {
  const [before = '', after, more] = template.split(slot);
  if (after === undefined || more !== undefined || text.length <= before.length + after.length) return undefined;
  return text.startsWith(before) && text.endsWith(after)
    ? text.slice(before.length, text.length - after.length)
    : undefined;
}

/**
 * What a typed line has in place of a command's slot. The order of flags, further flags, quotes, `=` and the short names
 * of kinds make no difference. Undefined if the line is another command.
 */
export function matchCommand(template: string, line: string): string | undefined {
  if (line.length > lineLengthMax || /--(?:help|dry-run)\b/.test(line) !== /--(?:help|dry-run)\b/.test(template))
    return undefined;
  const wanted = splitWords(template);
  const typed = splitWords(line);
  const extra = new Set(typed.keys());
  for (const word of wanted.filter((one) => !isFlag(one) && !one.includes(slot) && !one.includes('…'))) {
    const at = [...extra].find((index) => normalize(typed[index] ?? '') === normalize(word));
    if (at === undefined) return undefined;
    extra.delete(at);
  }
  const slotAt = wanted.findIndex((word) => word.includes(slot));
  const anchor = wanted[slotAt - 1] ?? '';
  const matches = typed.flatMap((word, index) => {
    const value = isFlag(word) ? undefined : matchText(wanted[slotAt] ?? '', word);
    return value === undefined ? [] : { value, previous: typed[index - 1] ?? '', isExtra: extra.has(index) };
  });
  if (isFlag(anchor)) return matches.findLast(({ previous }) => isSameFlag(previous, anchor))?.value;
  const free = matches.filter(({ previous, isExtra }) => isExtra && (!isFlag(previous) || wanted.includes(previous)));
  return (free.length === 1 ? free[0] : free.find(({ previous }) => normalize(previous) === normalize(anchor)))?.value;
}

const splitWords = (line: string): readonly string[] => line.match(/[^\s="'/>;&|]+/g) ?? [];

const isFlag = (word: string): boolean => word.startsWith('-');

const normalize = (word: string): string => (longNames.get(word) ?? word).replace(/s?(?:\.apps|:latest)?$/, '');

/** A short flag of the template also stands for a long one with its letter, as `-t` does for `--tag`. */
const isSameFlag = (typed: string, wanted: string): boolean =>
  typed === wanted || (wanted.length === 2 && typed.startsWith(`-${wanted}`));
