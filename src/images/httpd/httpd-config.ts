import { encodeText, serverText } from '../../base/index.ts';
import { type Process, resolvePath, unlessFileError } from '../../linux/kernel/index.ts';
import { errnoOf, fileErrorOf, scriptLinesOf, StartFailure } from '../../linux/lib/index.ts';

/** What the lab applies of Apache's configuration. */
export interface HttpdConfig {
  serverRoot: string;
  documentRoot: string;
  pidFile: string;
  indexes: readonly string[];
  hasMpm: boolean;
  readonly listeners: { readonly address: string | undefined; readonly port: number }[];
  /** The directives that are neither applied nor checked. */
  readonly ignored: Set<string>;
}

const listenersMax = 64;
const ignoredMax = 40;

/** The settings of a server that has no file for them. */
export function defaultHttpdConfig(documentRoot: string): HttpdConfig {
  return {
    serverRoot: '/usr/local/apache2',
    documentRoot,
    pidFile: 'logs/httpd.pid',
    indexes: ['index.html'],
    hasMpm: false,
    listeners: [],
    ignored: new Set(),
  };
}

/** Reads httpd.conf, and then the directives of the command line. Throws StartFailure with Apache's messages. */
export async function readHttpdConfig(process: Process, file: string, more: readonly string[]): Promise<HttpdConfig> {
  const config = defaultHttpdConfig('/usr/local/apache2/htdocs');
  const path = resolvePath(config.serverRoot, file);
  const error = fileErrorOf(() => process.system.files.readFile(path));
  if (error) throw new StartFailure(`httpd: Could not open configuration file ${path}: ${error.message}`);
  const sections: { readonly name: string; readonly number: number; readonly isApplied: boolean }[] = [];
  const syntaxError = (at: number, text: string) =>
    new StartFailure(`httpd: Syntax error on line ${at} of ${path}: ${text}`);
  let number = 0;
  const read = (line: string) => {
    number++;
    const [, closes, name] = /^<(\/)?(\w+)/.exec(line) ?? [];
    const isApplied = sections.at(-1)?.isApplied ?? true;
    if (name === undefined) {
      const problem = /^\w/.test(line) && isApplied ? applyDirective(process, config, line) : undefined;
      if (problem) throw new StartFailure(`AH00526: Syntax error on line ${number} of ${path}:\n${problem}`);
    } else if (closes === undefined) {
      const isForDirModule = /^<IfModule\s+dir_module>/i.test(line);
      sections.push({ name, number, isApplied: isApplied && isForDirModule });
      if (config.ignored.size < ignoredMax && !isForDirModule) config.ignored.add(`<${name}>`);
    } else if (sections.pop()?.name.toLowerCase() !== name.toLowerCase())
      throw syntaxError(number, `</${name}> without matching <${name}> section`);
  };
  for await (const line of scriptLinesOf(process, path)) read(line.slice(0, 8192).trim());
  for (const line of more) read(line.slice(0, 8192).trim());
  const open = sections.at(-1);
  if (open) throw syntaxError(open.number, `${path}:${open.number}: <${open.name}> was not closed.`);
  // What is missing may be in a file that is not read.
  if ([...config.ignored].some((name) => /^include/i.test(name))) return config;
  if (!config.hasMpm) throw new StartFailure('AH00534: httpd: Configuration error: No MPM loaded.');
  if (config.listeners.length === 0) throw new StartFailure(noSocketsText);
  return config;
}

/** Apache's last lines if it listens nowhere. */
export const noSocketsText = 'no listening sockets available, shutting down\nAH00015: Unable to open logs';

/** Returns what is wrong with the directive, if anything. */
function applyDirective(process: Process, config: HttpdConfig, line: string): string | undefined {
  const expanded = line.replace(
    /\$\{(\w+)\}/g,
    (whole, name: string) => process.variable(name)?.slice(0, 256) ?? whole,
  );
  const [name = '', ...values] = (expanded.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replace(/^["']|["']$/g, ''));
  const [value = ''] = values;
  // A variable that is left may come from Define, which is not applied.
  switch (value.includes('${') ? '' : name.toLowerCase()) {
    case 'listen': {
      const [, address, port] = /^(?:(.+):)?(\d{1,5})$/.exec(value) ?? [];
      if (port === undefined) return 'Port must be specified';
      if (config.listeners.push({ address, port: Number(port) }) > listenersMax)
        return serverText('the lab allows {0} listeners', listenersMax);
      break;
    }
    case 'documentroot':
      config.documentRoot = resolvePath(config.serverRoot, value);
      if (unlessFileError(() => process.system.files.find(config.documentRoot))?.node.kind !== 'folder')
        return `DocumentRoot '${config.documentRoot}' is not a directory, or is not readable`;
      break;
    case 'serverroot':
      config.serverRoot = resolvePath('/', value);
      break;
    case 'pidfile':
      config.pidFile = value;
      break;
    case 'directoryindex':
      config.indexes = values;
      break;
    case 'loadmodule':
      config.hasMpm ||= value.startsWith('mpm_');
      break;
    default:
      if (config.ignored.size < ignoredMax) config.ignored.add(name);
  }
  return undefined;
}

/** Throws StartFailure with Apache's message if the file can't be written. */
export function writePidFile(process: Process, program: string, path: string): void {
  const error = fileErrorOf(() => process.system.files.writeFile(path, encodeText(`${process.pid}\n`)));
  if (error === undefined) return;
  throw new StartFailure(
    `[core:error] (${errnoOf(error)})${error.message}: AH00099: could not create ${path}\n[core:error] AH00100: ${program}: could not log pid to file ${path}`,
  );
}
