import type { CompletedCommand } from '../shared/index.ts';
import type { CommandGroup, DockerCommand } from './docker-command.ts';
import type { EngineClient } from './engine-client.ts';

type Named = readonly { readonly Name: string }[];

/** A command for Tab completion. Its usage line says which operands are containers, images, networks or volumes. */
export function completedCommand(engine: EngineClient, command: DockerCommand | CommandGroup): CompletedCommand {
  const flags = command.flags ?? {};
  if ('commands' in command) {
    const commands = Object.entries(command.commands).map(([name, next]) => [
      name,
      () => completedCommand(engine, next),
    ]);
    return { flags, commands: Object.fromEntries(commands) };
  }
  const operands = (command.usage ?? '').split(' ');
  const repeated = operands.at(-1)?.includes('...') ? operands.at(-1) : undefined;
  return { flags, operands: (count) => namesFor(engine, operands[count] ?? repeated ?? '') };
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
