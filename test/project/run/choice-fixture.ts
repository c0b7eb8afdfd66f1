import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { inEnglish, say } from '../../../src/base/index.ts';
import type { ProjectSource, RunQuestion, RunRequest } from '../../../src/formats/messages/index.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';
import { RunAnswers } from '../../../src/lab/cluster/run-answers.ts';
import { chooseSources } from '../../../src/project/find/choose-sources.ts';
import { createRunMemory } from '../../../src/project/clusters/run-memory.ts';
import { requestOfArguments, sourceFlags } from '../../../src/project/find/command-line.ts';
import { createNodeFiles, type FlagValues, parseFlags } from '../../../src/tools/shared/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

export const deployment = (name: string, image = name): string =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: ${name}\nspec:\n  template:\n    spec:\n      containers:\n      - name: main\n        image: ${image}\n`;

/** What the user does at a question about the sources. */
type Pick = (found: readonly ProjectSource[], chosen: readonly number[]) => readonly ProjectSource[] | undefined;

/** Writes files into a new folder. Each run gives its questions, its notes and its result as lines. */
export async function createWorkspace(texts: Readonly<Record<string, string>>) {
  const home = realpathSync(temporaryFolder());
  const root = path.join(home, 'work');
  const at = (name: string) => path.resolve(root, name);
  const write = (more: Readonly<Record<string, string>>) => {
    for (const [name, text] of Object.entries(more)) {
      mkdirSync(path.dirname(at(name)), { recursive: true });
      writeFileSync(at(name), text);
    }
  };
  write(texts);

  const answers = await RunAnswers.open(undefined, () => undefined);
  const live: Record<string, readonly object[]> = {};
  const client = {
    resource: ({ resource }: { resource: string }) => ({ list: async () => ({ items: live[resource] ?? [] }) }),
  } as unknown as Client;
  const short = (file: string) => path.relative(root, file).replaceAll('\\', '/') || '.';
  const nameOf = (source: ProjectSource) =>
    [
      source.type === 'chart' ? `${source.release}=${short(source.folder)}` : undefined,
      source.type === 'kustomization' ? short(source.folder) : undefined,
      ...(source.type === 'chart' ? source.valuesFiles : source.type === 'manifests' ? source.files : []).map(short),
      source.namespace && `-n ${source.namespace}`,
    ]
      .filter(Boolean)
      .join(' ');
  const user = {
    pick: ((found, chosen) => found.filter((_, index) => chosen.includes(index))) as Pick,
    /** The answers to the next other questions. */
    replies: [] as unknown[],
  };

  async function run(request: RunRequest): Promise<readonly string[]> {
    const files = createNodeFiles(root);
    const memory = createRunMemory(files, async (_, posted) =>
      posted ? answers.receive(JSON.parse(JSON.stringify(posted))) : answers.list(),
    );
    const lines: string[] = [];
    const ask = async (question: RunQuestion) => {
      if (question.type !== 'sources') {
        const flags = question.type === 'port' ? [question.flag] : question.choices.map(({ flag }) => flag);
        lines.push(`${say(question.text, inEnglish)} (${flags.join(' | ')})`);
        return user.replies.shift();
      }
      const { found, chosen } = question;
      lines.push(...found.map((each, index) => `[${chosen.includes(index) ? 'x' : ' '}] ${nameOf(each)}`));
      return user.pick(found, chosen);
    };
    const result = await chooseSources(
      { machine: { files, environment: {}, homeFolder: home, workingFolder: root }, client, memory },
      request,
      {
        ask,
        onEvent: (event) => event.type === 'note' && lines.push(say(event.text, inEnglish)),
      },
    );
    return [...lines, result ? `${short(result.project.root)}: ${result.sources.map(nameOf).join(', ')}` : 'cancelled'];
  }

  return {
    at,
    write,
    live,
    user,
    click: (start: string, more: Partial<RunRequest> = {}) => run({ root, start: at(start), ...more }),
    async type(line: string, folder = '.') {
      const { positional, values } = parseFlags(sourceFlags, line.split(' ').filter(Boolean));
      const place = { files: createNodeFiles(at(folder)), workingFolder: at(folder), homeFolder: home };
      return run(await requestOfArguments(place, positional, values as FlagValues<typeof sourceFlags>));
    },
  };
}
