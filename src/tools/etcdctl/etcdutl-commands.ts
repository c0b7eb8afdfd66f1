import { flag, type Tool } from '../shared/index.ts';
import { type Command, command } from './command.ts';
import { snapshotRestore, snapshotStatus } from './commands/snapshot.ts';
import { globalFlags } from './global-flags.ts';

const restoreFlags = {
  ...snapshotRestore.flags,
  'bump-revision': flag.noEffect(flag.text("the lab's revisions never go back")),
  'mark-compacted': flag.noEffect(flag.boolean('a restore ends all watches anyway')),
};

/** `etcdutl`: the commands that work on files. etcd 3.5 moved them out of etcdctl. */
export const etcdutl: Tool<Command> = {
  name: 'etcdutl',
  summary: "Drydock's built-in tool for etcd's files",
  flags: { help: globalFlags.help, 'write-out': globalFlags['write-out'] },
  sharesFlags: true,
  matchesPrefixes: true,
  earlyFlags: restoreFlags,
  commands: {
    snapshot: {
      summary: 'Manages snapshots',
      commands: { restore: { ...snapshotRestore, flags: restoreFlags }, status: snapshotStatus },
    },
    version: command({
      summary: 'Prints the version of etcdutl',
      run: ({ print }) =>
        print(['etcdutl version: 3.5.0 (built into Drydock, not the real etcdutl)', 'API version: 3.5']),
    }),
  },
  lacks: 'completion defrag hashkv migrate',
};
