import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { inEnglish, say } from '../../../src/base/index.ts';
import type { RunEvent } from '../../../src/formats/messages/index.ts';
import type { RunMemory } from '../../../src/project/clusters/run-memory.ts';
import { createNodeFiles, createNodeMachine, type Machine } from '../../../src/tools/shared/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const computer = createNodeMachine();

/** A folder with these files, and a machine that works there. */
export function createFolder(texts: Readonly<Record<string, string>>, environment: Machine['environment'] = {}) {
  const home = temporaryFolder();
  const root = path.join(home, 'shop');
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), text);
  };
  for (const [file, text] of Object.entries(texts)) write(file, text);
  const machine = { ...computer, workingFolder: root, environment, homeFolder: home, files: createNodeFiles(root) };
  const answers = new Map<string, string>();
  const memory: RunMemory = {
    read: async (_, topic) => JSON.parse(answers.get(topic) ?? 'null'),
    write: async (_, topic, value) => void answers.set(topic, JSON.stringify(value)),
  };
  return { root, write, machine, memory };
}

/** The steps and notes among events, without the ids of builds. */
export function stepsOf(events: readonly RunEvent[]): readonly string[] {
  return events
    .flatMap((event) => {
      if (event.type === 'output') return [];
      return event.type === 'step' ? `$ ${event.command?.join(' ')}` : say(event.text, inEnglish);
    })
    .map((line) => line.replace(/-drydock-\w+/g, '-ID'));
}
