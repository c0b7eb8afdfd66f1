import type { ParseArgsConfig } from 'node:util';

type Value = string | boolean;

const typeError = (code: string, message: string) =>
  Object.assign(new TypeError(message), { code: `ERR_PARSE_ARGS_${code}` });

/** Reads long flags, strictly. Throws for a configuration with short flags, defaults or positional arguments. */
export function parseArgs({ args = [], options = {}, ...others }: ParseArgsConfig) {
  const settings = [...Object.keys(others), ...Object.values(options).flatMap(Object.keys)];
  const unknown = settings.find((name) => name !== 'type' && name !== 'multiple');
  if (unknown !== undefined) throw new Error(`parseArgs has no "${unknown}" in a browser`);

  const values = Object.create(null) as Record<string, Value | Value[]>;
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, flag, inline] = /^(--?[^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (flag === undefined) {
      const problem = `Unexpected argument '${word}'. This command does not take positional arguments`;
      throw typeError('UNEXPECTED_POSITIONAL', problem);
    }
    const name = flag.slice(2);
    const option = flag.startsWith('--') && Object.hasOwn(options, name) ? options[name] : undefined;
    if (option === undefined) throw typeError('UNKNOWN_OPTION', `Unknown option '${flag}'`);
    if (option.type === 'boolean' && inline !== undefined)
      throw typeError('INVALID_OPTION_VALUE', `Option '${flag}' does not take an argument`);
    const value = option.type === 'boolean' ? true : (inline ?? takeValue(flag, rest));
    values[name] = option.multiple ? [values[name] ?? [], value].flat() : value;
  }
  return { values, positionals: [] };
}

function takeValue(flag: string, rest: string[]): string {
  const value = rest.shift();
  if (value === undefined) throw typeError('INVALID_OPTION_VALUE', `Option '${flag} <value>' argument missing`);
  if (/^-./.test(value)) throw typeError('INVALID_OPTION_VALUE', `Option '${flag}' argument is ambiguous.`);
  return value;
}
