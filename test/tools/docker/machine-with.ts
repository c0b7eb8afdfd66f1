import { posix } from 'node:path';
import { createFakeMachine, type FakeMachine } from '../kubectl/fake-machine.ts';

export type SavedFiles = Readonly<Record<string, string | Uint8Array>>;

/** A fake machine with these files in its working folder. The file `-` is its standard input. */
export function machineWith(saved: SavedFiles): FakeMachine {
  const resolve = (...parts: readonly string[]) => posix.resolve('/work', ...parts);
  const contents = new Map(Object.entries(saved).map(([name, data]) => [resolve(name), Buffer.from(data)]));
  const machine = createFakeMachine({
    files: Object.fromEntries([...contents].map(([name, data]) => [name, data.toString('latin1')])),
  });
  const { files } = machine;
  const stdin = contents.get(resolve('-')) ?? Buffer.alloc(0);
  return {
    ...machine,
    input: {
      ...machine.input,
      readAll: async () => stdin,
      async *chunks() {
        yield stdin;
      },
    },
    files: {
      ...files,
      join: posix.join,
      read: async (name) => contents.get(resolve(name)) ?? files.read(name),
      stat: (name) => files.stat(resolve(name)),
      list: (name) => files.list(resolve(name)),
      async realPath(name) {
        if (await files.stat(resolve(name))) return resolve(name);
        throw new Error(`lstat ${resolve(name)}: no such file or directory`);
      },
    },
  };
}
