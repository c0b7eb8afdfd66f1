/** The widest output, in columns. */
const widthMax = 1000;

/** The lines of `diff -y`. A step is a line after a blank, `-` or `+`. GNU diffutils: side.c. */
export function* sideBySide(steps: readonly string[], wantedWidth: number, hidesCommon: boolean): Generator<string> {
  const width = Math.min(wantedWidth, widthMax);
  const rightAt = Math.floor((width + 11) / 16) * 8;
  const half = Math.max(0, Math.min(rightAt - 3, width - rightAt));
  const row = (left: string | undefined, mark: string, right: string | undefined): string => {
    const [a = '', b] = [left, right].map((step) => step?.split('\n', 1)[0]?.slice(1, half + 1));
    const markAt = Math.floor((half + rightAt - 1) / 2);
    const start = mark === ' ' ? a : a + padding(a.length, markAt) + mark;
    return b ? start + padding(mark === ' ' ? a.length : markAt + 1, rightAt) + b : start;
  };
  for (let at = 0; at < steps.length;) {
    if (steps[at]?.[0] === ' ') {
      if (!hidesCommon) yield row(steps[at], ' ', steps[at]);
      at++;
      continue;
    }
    const [removed, added]: [string[], string[]] = [[], []];
    for (; at < steps.length && steps[at]?.[0] !== ' '; at++)
      (steps[at]?.[0] === '-' ? removed : added).push(steps[at] as string);
    for (let index = 0; index < Math.max(removed.length, added.length); index++)
      yield row(removed[index], index >= removed.length ? '>' : index >= added.length ? '<' : '|', added[index]);
  }
}

/** Tabs and blanks that lead from one column to another. */
function padding(from: number, to: number): string {
  const tabs = Math.floor(to / 8) - Math.floor(from / 8);
  return tabs > 0 ? '\t'.repeat(tabs) + ' '.repeat(to % 8) : ' '.repeat(Math.max(0, to - from));
}
