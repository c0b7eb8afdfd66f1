import { completeWords, type Tool } from '../shared/index.ts';
import type { EngineClient } from './engine-client.ts';

type Named = readonly { readonly Name: string }[];

/** The answer to `docker __complete`. A usage line says which operands are containers, images, networks or volumes. */
export function completeDocker(engine: EngineClient, tool: Tool, words: readonly string[]): Promise<string> {
  return completeWords(tool, words, {
    operands({ command, operands }) {
      const kinds = (command.usage ?? '').split(' ');
      const repeated = kinds.at(-1)?.includes('...') ? kinds.at(-1) : undefined;
      return namesFor(engine, kinds[operands.length] ?? repeated ?? '');
    },
  });
}

async function namesFor(engine: EngineClient, operand: string): Promise<readonly string[]> {
  if (/^\[?(?:CONTAINER(?!:)|NAME\|ID)/.test(operand))
    return (await engine.containers({ all: true })).flatMap(({ Names }) => Names.map((name) => name.slice(1)));
  if (/^\[?(?:IMAGE|SOURCE_IMAGE|NAME\[:TAG)/.test(operand)) {
    const images = await engine.get<readonly { readonly RepoTags: readonly string[] | null }[]>('/images/json');
    return images.flatMap(({ RepoTags }) => RepoTags ?? []).filter((tag) => !tag.startsWith('<'));
  }
  if (operand.includes('NETWORK')) return (await engine.get<Named>('/networks')).map(({ Name }) => Name);
  if (!operand.includes('VOLUME')) return [];
  return ((await engine.get<{ Volumes: Named | null }>('/volumes')).Volumes ?? []).map(({ Name }) => Name);
}
