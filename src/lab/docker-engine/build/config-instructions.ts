import {
  durationProblem,
  firstWord,
  type Instruction,
  jsonForm,
  keySet,
  pairWordsOf,
  parseDurationNanos,
  wordsOf,
} from '../../../formats/index.ts';
import { resolvePath } from '../../../linux/kernel/index.ts';
import { refuse } from '../docker-error.ts';
import { type RunConfig, toEnv, variablesOf } from '../run-config.ts';

/** The command of CMD or ENTRYPOINT. */
const commandIn = (rest: string, { Shell }: RunConfig): readonly string[] =>
  jsonForm(rest) ?? [...(Shell ?? ['/bin/sh', '-c']), rest];

/** The command of RUN. A here-document alone is the script; others are for the shell to read. */
export function commandOfRun({ rest, documents }: Instruction, config: RunConfig): readonly string[] {
  const [first] = documents;
  if (first?.mark !== rest)
    return commandIn([rest, ...documents.map(({ text, name }) => text + name)].join('\n'), config);
  const [, interpreter] = /^#!(.*)/.exec(first.text) ?? [];
  if (interpreter === undefined) return commandIn(first.text, config);
  return ['/bin/sh', '-c', `${interpreter} <<'${first.name}'\n${first.text}${first.name}`];
}

/** What an instruction changes in an image's config. `hasCmd`: the stage has had a CMD of its own. */
export function configure(
  instruction: Instruction,
  config: RunConfig,
  variables: ReadonlyMap<string, string>,
  hasCmd: boolean,
): Partial<RunConfig> {
  const { name, rest } = instruction;
  const words = () => wordsOf(rest, variables);
  const pairs = () => pairsOf(name, pairWordsOf(rest, variables));
  switch (name) {
    case 'ENV':
      return { Env: toEnv(variablesOf([...config.Env, ...pairs()])) };
    case 'LABEL':
      return { Labels: { ...config.Labels, ...Object.fromEntries(variablesOf(pairs())) } };
    case 'WORKDIR':
      return { WorkingDir: resolvePath(config.WorkingDir || '/', words().join(' ')) };
    case 'USER':
      return { User: words().join(' ') };
    case 'STOPSIGNAL':
      return { StopSignal: words().join(' ') };
    case 'EXPOSE':
      return { ExposedPorts: { ...config.ExposedPorts, ...keySet(words().map(portOf)) } };
    case 'VOLUME':
      return { Volumes: { ...config.Volumes, ...keySet(jsonForm(rest) ?? words()) } };
    case 'SHELL':
      return { Shell: jsonForm(rest) ?? refuse(400, 'SHELL requires the arguments to be in JSON form') };
    case 'CMD':
      return { Cmd: commandIn(rest, config) };
    case 'ENTRYPOINT':
      return { Entrypoint: commandIn(rest, config), Cmd: hasCmd ? config.Cmd : null };
    case 'HEALTHCHECK':
      return { Healthcheck: healthcheckOf(instruction) };
    default:
      return {};
  }
}

/** Reads `A=1 B=2`, or the old form `A some text`. */
function pairsOf(name: string, words: readonly string[]): readonly string[] {
  const [first = '', ...others] = words;
  if (!first.includes('='))
    return others.length === 0 ? refuse(400, `${name} must have two arguments`) : [`${first}=${others.join(' ')}`];
  const odd = others.find((word) => !word.includes('='));
  return odd === undefined
    ? words
    : refuse(400, `Syntax error - can't find = in "${odd}". Must be of the form: name=value`);
}

function portOf(word: string): string {
  const [, port, protocol = 'tcp'] = /^(?:\d+:)?(\d+)(?:\/(tcp|udp))?$/.exec(word.toLowerCase()) ?? [];
  return Number(port) <= 65_535 ? `${port}/${protocol}` : refuse(400, `invalid containerPort: ${word}`);
}

function healthcheckOf({ rest, flags }: Instruction): RunConfig['Healthcheck'] {
  const [word, command] = firstWord(rest);
  const type = word.toUpperCase();
  if (type !== 'CMD' && type !== 'NONE') refuse(400, `Unknown type "${type}" in HEALTHCHECK (try CMD)`);
  const duration = (flag: string) => {
    const text = flags.get(flag) || '0';
    const nanos = parseDurationNanos(text);
    return nanos === undefined || nanos < 0n ? refuse(400, durationProblem(text)) : Number(nanos);
  };
  const list = jsonForm(command);
  return {
    Test: type === 'NONE' ? [type] : list === undefined ? ['CMD-SHELL', command] : [type, ...list],
    Interval: duration('interval'),
    Timeout: duration('timeout'),
    StartPeriod: duration('start-period'),
    Retries: Number.parseInt(flags.get('retries') ?? '', 10) || 0,
  };
}
