/** One use of kubectl and all that came of it. */
export interface Invocation {
  /** The line as a shell would read it: `kubectl`, maybe behind variables as `EDITOR=vi`; `< file` at its end gives standard input. */
  readonly line: string;
  readonly result: InvocationResult;
  /** Where ours does something else on purpose: why, and what. */
  readonly ours?: { readonly reason: string; readonly result: InvocationResult };
}

export interface InvocationResult {
  readonly output: string;
  readonly errors: string;
  readonly exitCode: number;
  /** The objects that it created, changed and deleted on the server, as YAML. */
  readonly state: string;
}

/** A file of invocations; comments stand before the line that they are about. */
export interface InvocationFile {
  readonly invocations: readonly (Invocation & { readonly comment: string })[];
}

/** Variables of a command's own, then the command. */
const invocation = /^(?:[A-Z_]+=(?:"[^"]*"|'[^']*'|[^\s"'])* )*kubectl\b/;

const empty: InvocationResult = { output: '', errors: '', exitCode: 0, state: '' };

/** Reads `kubectl …` lines, each with what was recorded below it: `| ` output, `! ` errors, `= ` exit code, `~ ` state, `? ` a reason for ours to differ. */
export function parseInvocations(text: string): InvocationFile {
  const invocations: (Invocation & { readonly comment: string })[] = [];
  let comment = '';
  let current: { line: string; comment: string; sections: { reason?: string; lines: string[] }[] } | undefined;
  const finish = () => {
    if (current === undefined) return;
    const [real, ours] = current.sections;
    invocations.push({
      line: current.line,
      comment: current.comment,
      result: readResult(real?.lines ?? []),
      ...(ours === undefined ? {} : { ours: { reason: ours.reason ?? '', result: readResult(ours.lines) } }),
    });
    current = undefined;
  };
  for (const line of text.split('\n')) {
    if (invocation.test(line)) {
      finish();
      current = { line, comment, sections: [{ lines: [] }] };
      comment = '';
    } else if (line.startsWith('#') || line === '') {
      finish();
      comment += `${line}\n`;
    } else if (line.startsWith('? ')) current?.sections.push({ reason: line.slice(2), lines: [] });
    else current?.sections.at(-1)?.lines.push(line);
  }
  finish();
  return { invocations };
}

function readResult(lines: readonly string[]): InvocationResult {
  const of = (mark: string) =>
    lines
      .filter((line) => line[0] === mark)
      .map((line) => `${line.slice(2)}\n`)
      .join('');
  return { output: of('|'), errors: of('!'), state: of('~'), exitCode: Number(of('=') || '0') };
}

/** The text that parseInvocations reads. */
export function formatInvocations({ invocations }: InvocationFile): string {
  const text = invocations
    .map(({ comment, line, result, ours }) =>
      [
        comment.replace(/^\n+/, '\n'),
        `${line}\n`,
        showResult(result),
        ...(ours === undefined ? [] : [`? ${ours.reason}\n`, showResult(ours.result)]),
      ].join(''),
    )
    .join('');
  return `${text.trim()}\n`;
}

/** A result as it stands in a file. */
export function showResult({ output, errors, exitCode, state }: InvocationResult = empty): string {
  const marked = (mark: string, text: string) =>
    text === '' ? '' : text.replace(/\n$/, '').replace(/^/gm, `${mark} `).replace(/ +$/gm, '').concat('\n');
  return marked('|', output) + marked('!', errors) + (exitCode === 0 ? '' : `= ${exitCode}\n`) + marked('~', state);
}

/** A line as a shell splits it. */
export interface ShellLine {
  /** What stands as `NAME=value` before the command. */
  readonly environment: Readonly<Record<string, string>>;
  /** The words behind the command. */
  readonly args: readonly string[];
  /** The file behind `<`. */
  readonly input: string | undefined;
  /** The file behind `>`. */
  readonly output: string | undefined;
}

/** The words of a line. Knows quotes, backslashes, `NAME=value`, `< file` and `> file`, nothing else of a shell. */
export function splitLine(line: string): ShellLine {
  const words: string[] = [];
  let word: string | undefined;
  for (const [, single, double, escaped, space, plain] of line.matchAll(
    /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|(\s+)|([^\s'"\\]+)/g,
  )) {
    if (space !== undefined) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? '') + (single ?? double?.replace(/\\(["\\$`])/g, '$1') ?? escaped ?? plain ?? '');
  }
  if (word !== undefined) words.push(word);
  const fileBehind = (mark: string) => (words.includes(mark) ? words[words.indexOf(mark) + 1] : undefined);
  const end = words.findIndex((item) => item === '<' || item === '>');
  const command = words.findIndex((item) => !/^[A-Z_]+=/.test(item));
  return {
    environment: Object.fromEntries(words.slice(0, command).map((item) => item.split(/=(.*)/s))),
    args: words.slice(command + 1, end < 0 ? undefined : end),
    input: fileBehind('<'),
    output: fileBehind('>'),
  };
}
