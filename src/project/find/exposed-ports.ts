import { type Instruction, pairWordsOf, parseDockerfile, wordsOf } from '../../formats/index.ts';
import { nameOfPath } from '../files/paths.ts';

/** What a Dockerfile tells about the port of its app. */
export interface PortHints {
  /** The TCP ports of EXPOSE in the last stage, and in the stages that it starts from. */
  readonly exposed: readonly number[];
  /** A likely port, to be confirmed by the user. */
  readonly suggested: number | undefined;
}

interface Stage {
  readonly image: string;
  readonly variables: Map<string, string>;
  readonly ports: Set<number>;
}

/** Web servers, which a Dockerfile usually gives only its pages. */
const servesPort80 = /^(nginx|httpd|caddy)([:@]|$)/;

/** True for a TCP port that an app can listen on. */
export const isPort = (port: unknown): port is number =>
  Number.isInteger(port) && Number(port) >= 1 && Number(port) <= 65_535;

/** Throws DockerfileError. */
export function readPortHints(text: string): PortHints {
  const { image, variables, ports } = lastStageOf(parseDockerfile(text.replaceAll('\r\n', '\n')));
  const exposed = [...ports];
  const usual = servesPort80.test(nameOfPath(image)) ? 80 : undefined;
  return { exposed, suggested: [Number(variables.get('PORT')), ...exposed, usual].find(isPort) };
}

function lastStageOf(instructions: readonly Instruction[]): Stage {
  const beforeFrom: Stage = { image: '', variables: new Map(), ports: new Set() };
  const named = new Map<string, Stage>();
  let stage = beforeFrom;
  for (const { name, rest } of instructions) {
    const { variables, ports } = stage;
    if (name === 'FROM') {
      const [image = '', , alias] = wordsOf(rest, beforeFrom.variables);
      const base = named.get(image.toLowerCase());
      stage = { image: base?.image ?? image, variables: new Map(base?.variables), ports: new Set(base?.ports) };
      if (alias !== undefined) named.set(alias.toLowerCase(), stage);
    }
    if (name === 'EXPOSE')
      for (const word of wordsOf(rest, variables)) {
        const port = Number(/^(?:\d+:)?(\d+)(?:\/tcp)?$/i.exec(word)?.[1]);
        if (isPort(port)) ports.add(port);
      }
    if (name === 'ENV' || name === 'ARG') {
      const words = pairWordsOf(rest, variables);
      const isOldForm = name === 'ENV' && !words[0]?.includes('=');
      for (const word of isOldForm ? [`${words[0]}=${words.slice(1).join(' ')}`] : words) {
        const [key = '', ...value] = word.split('=');
        variables.set(
          key,
          value.length > 0 ? value.join('=') : (variables.get(key) ?? beforeFrom.variables.get(key) ?? ''),
        );
      }
    }
  }
  return stage;
}
