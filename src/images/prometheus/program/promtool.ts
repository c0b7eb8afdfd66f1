import { messageOf } from '../../../base/index.ts';
import { readConfig } from '../config/config.ts';
import { folderOf, inFolder } from '../config/http-settings.ts';
import { readRuleFile } from '../rules/index.ts';
import { readFlags } from '../../shared/read-flags.ts';
import type { Host } from './host.ts';
import { queryInstant } from './promtool-query.ts';
import type { MonitoringCommand } from './run-program.ts';

const details = `Commands:
  promtool query instant [--time=TIME] [-o promql|json] SERVER EXPR
  promtool check config [--syntax-only] FILE...
  promtool check rules FILE...

For example: promtool query instant http://localhost:9090 'sum by (job) (up)'
For other commands, such as "test rules", run the real promtool on your machine.`;

/** The flags of each command, with their defaults. */
const commands: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map([
  ['query instant', { time: '', format: 'promql' }],
  ['check config', { 'syntax-only': 'false' }],
  ['check rules', {}],
]);

/** `promtool` in the image prom/prometheus. */
export const promtool: MonitoringCommand = {
  summary: 'Query a Prometheus server, and check its files',
  usage: 'COMMAND',
  details,
  asksForHelp: ([first = 'help']) => first === 'help',
  run,
};

async function run(host: Host): Promise<number> {
  const refuse = (problem: string): number => {
    host.write(2, `promtool: error: ${problem}, try --help\n`);
    return 1;
  };
  const { flagWords, operands: words } = splitWords(host.args);
  const [group = 'help', verb = '', ...operands] = words;
  const command = `${group} ${verb}`.trim();
  const flags = readFlags(flagWords, { defaults: commands.get(command) ?? {}, withoutEffect: /^$/ });
  if (group !== 'help' && !commands.has(command)) return refuse(`the lab's promtool does not have "${command}"`);
  if (typeof flags === 'string') return refuse(flags);
  const { version, time = '', format = '', 'syntax-only': syntaxOnly } = flags.values;
  if (group === 'help') {
    host.write(1, version === 'true' ? `promtool, version ${host.version} (the lab's own)\n` : `${details}\n`);
    return 0;
  }
  if (group === 'query') {
    const [server, query, more] = operands;
    if (server === undefined || query === undefined)
      return refuse(`required argument '${server === undefined ? 'server' : 'expr'}' not provided`);
    if (more !== undefined) return refuse(`unexpected ${more}`);
    if (format !== 'promql' && format !== 'json')
      return refuse(`enum value must be one of promql,json, got '${format}'`);
    return queryInstant(host, { server, query, time, format });
  }
  if (operands.length === 0)
    return refuse(`required argument '${verb === 'rules' ? 'rule' : verb}-files' not provided`);
  for (const path of operands)
    if ((await host.findFiles(path)).length === 0) return refuse(`path '${path}' does not exist`);
  let isGood = true;
  for (const path of operands)
    if (!(await (verb === 'rules' ? checkRules(host, path) : checkConfig(host, path, syntaxOnly === 'true'))))
      isGood = false;
  return isGood ? 0 : 1;
}

/** Flags may stand anywhere before `--`. */
function splitWords(args: readonly string[]): { flagWords: string[]; operands: string[] } {
  const [flagWords, operands]: [string[], string[]] = [[], []];
  for (let index = 0; index < args.length; index++) {
    const word = (args[index] as string).replace(
      /^-o(?:=?(.+))?$/,
      (_, value) => `--format${value ? `=${value}` : ''}`,
    );
    if (word === '--') return { flagWords, operands: [...operands, ...args.slice(index + 1)] };
    (word.startsWith('-') ? flagWords : operands).push(word);
    if (word === '--format' || word === '--time') flagWords.push(...args.slice(++index, index + 1));
  }
  return { flagWords, operands };
}

async function checkConfig(host: Host, path: string, isSyntaxOnly: boolean): Promise<boolean> {
  host.write(1, `Checking ${path}\n`);
  const ruleFiles: string[] = [];
  let prefix = `parsing YAML file ${path}: `;
  try {
    const config = await host.run(readConfig(host.readFile(path)));
    prefix = '';
    for (const pattern of isSyntaxOnly ? [] : config.ruleFiles) {
      const whole = inFolder(folderOf(path), pattern);
      const found = await host.findFiles(whole);
      if (found.length === 0 && !pattern.includes('*'))
        throw new Error(`"${whole}" does not point to an existing file`);
      ruleFiles.push(...found);
    }
    for (const field of config.withoutEffect)
      host.write(1, `  WARNING: the lab's Prometheus does not have ${field}, so this field has no effect\n`);
  } catch (error) {
    return failed(host, ` ${prefix}${messageOf(error)}`);
  }
  if (ruleFiles.length > 0) host.write(1, `  SUCCESS: ${ruleFiles.length} rule files found\n`);
  host.write(1, ` SUCCESS: ${path} is valid prometheus config file syntax\n\n`);
  let isGood = true;
  for (const file of ruleFiles) if (!(await checkRules(host, file))) isGood = false;
  return isGood;
}

async function checkRules(host: Host, path: string): Promise<boolean> {
  host.write(1, `Checking ${path}\n`);
  try {
    const { groups, errors } = await host.run(readRuleFile(path, host.readFile(path), host.version));
    if (errors.length > 0) return failed(host, `\n${errors.join('\n')}`);
    host.write(1, `  SUCCESS: ${groups.reduce((count, { rules }) => count + rules.length, 0)} rules found\n\n`);
    return true;
  } catch (error) {
    return failed(host, `\n${messageOf(error)}`);
  }
}

function failed(host: Host, reason: string): false {
  host.write(2, `  FAILED:${reason}\n`);
  host.write(1, '\n');
  return false;
}
