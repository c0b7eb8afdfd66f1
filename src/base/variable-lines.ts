/** Lines that set variables in a shell. Throws one line for the user if the shell can't be given a value. */
export function variableLines(variables: Readonly<Record<string, string>>, shell: string): readonly string[] {
  if (shell === 'json') return [JSON.stringify(variables, null, 2)];
  return Object.entries(variables).map(([name, value]) => {
    if (shell === 'sh') return `export ${name}='${value.replaceAll("'", "'\\''")}'`;
    if (shell === 'powershell') return `$env:${name} = '${value.replace(/['\u2018-\u201b]/g, '$&$&')}'`;
    if (shell === 'cmd') return cmdLine(name, value);
    throw new Error(`unknown shell "${shell}": use sh, powershell, cmd or json`);
  });
}

/** cmd expands %NAME% also in quotes. Its escapes differ between the prompt, a batch file and `for /f`, so none is safe. */
function cmdLine(name: string, value: string): string {
  const [sign] = /["%\p{Cc}]/u.exec(value) ?? [];
  if (sign === undefined) return `set "${name}=${value}"`;
  throw new Error(
    `cmd can't quote the ${JSON.stringify(sign)} in ${name}=${JSON.stringify(value)}: use --shell powershell, or a folder without it`,
  );
}
