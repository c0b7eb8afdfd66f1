import { serverText } from '../../../../base/index.ts';
import { OpensslError } from '../errors.ts';

/** The settings of one section, in their order. */
export type ConfigSection = ReadonlyMap<string, string>;
/** A file for -config or -extfile. Settings before the first header are in the section `default`. */
export type OpensslConfig = ReadonlyMap<string, ConfigSection>;

const lengthMax = 64 * 1024;

/** Parses OpenSSL's configuration syntax, except for variables and directives. Throws OpensslError. */
export function parseOpensslConfig(text: string, path: string): OpensslConfig {
  if (text.length > lengthMax)
    throw new OpensslError(serverText('{0} is too long: the lab reads at most 64 KiB', path));
  let section = new Map<string, string>();
  const config = new Map([['default', section]]);
  for (const [index, raw] of text.split('\n').entries()) {
    const fail = (reason: string): never => {
      throw new OpensslError(`Error on line ${index + 1} of config file "${path}": ${reason}`);
    };
    const line = unquote(raw.trim(), fail).trim();
    if (line === '') continue;
    const header = /^\[(.*)\]$/.exec(line)?.[1]?.trim();
    if (header !== undefined) {
      section = config.get(header) ?? new Map();
      config.set(header, section);
    } else section.set(...(splitSetting(line, '=') ?? fail('missing equal sign')));
  }
  return config;
}

/** The section that a flag or a setting names; empty if none is named. Throws OpensslError if it is missing. */
export function namedSection(config: OpensslConfig, name: string | undefined): ConfigSection {
  const section = name === undefined ? new Map() : config.get(name);
  if (section === undefined) throw new OpensslError(`The configuration has no section [${name}]`);
  return section;
}

/** Splits at the first separator, and trims both parts. Undefined if there is none. */
export function splitSetting(text: string, separator: string): [name: string, value: string] | undefined {
  const at = text.indexOf(separator);
  return at < 0 ? undefined : [text.slice(0, at).trim(), text.slice(at + 1).trim()];
}

/** Removes quotes, backslashes and the comment. */
function unquote(line: string, fail: (reason: string) => never): string {
  return line.replace(/"([^"]*)"|'([^']*)'|\\(.)|#.*|(\$|^\.|\\$)/g, (_, double, single, escaped, lacking) =>
    lacking === undefined
      ? (double ?? single ?? escaped ?? '')
      : fail(serverText('variables, directives and continued lines are not supported in this lab')),
  );
}
