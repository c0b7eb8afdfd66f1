/** Reads what a step has written to GITHUB_ENV or GITHUB_OUTPUT: `name=value`, or `name<<END` and lines. Throws. */
export function readVariableFile(text: string, command: 'env' | 'output'): Readonly<Record<string, string>> {
  const pairs: [string, string][] = [];
  const lines = text.split(/\r?\n/);
  const refuse = (reason: string) => new Error(`Unable to process file command '${command}' successfully. ${reason}`);
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] as string;
    if (line === '') continue;
    const [, name, sign, rest = ''] = /^(.+?)(=|<<)(.*)$/s.exec(line) ?? [];
    if (name === undefined) throw refuse(`Invalid format '${line}'`);
    const end = sign === '=' ? at : lines.indexOf(rest, at + 1);
    if (end < 0) throw refuse(`Invalid value. Matching delimiter not found '${rest}'`);
    pairs.push([name, sign === '=' ? rest : lines.slice(at + 1, end).join('\n')]);
    at = end;
  }
  return Object.fromEntries(pairs);
}
