/** Lines that set variables in a shell. */
export function variableLines(variables: Readonly<Record<string, string>>, shell: string): readonly string[] {
  if (shell === 'json') return [JSON.stringify(variables, null, 2)];
  return Object.entries(variables).map(([name, value]) => {
    if (shell === 'sh') return `export ${name}='${value.replaceAll("'", "'\\''")}'`;
    if (shell === 'powershell') return `$env:${name} = '${value.replaceAll("'", "''")}'`;
    if (shell === 'cmd') return `set "${name}=${value}"`;
    throw new Error(`unknown shell "${shell}": use sh, powershell, cmd or json`);
  });
}
