import { serverText } from '../../base/index.ts';
import { defineCommand, flag, printResult, runCommand } from '../../linux/lib/index.ts';
import { addPnpm } from './place-packages.ts';
import { refuseAsCalled } from '../refuse-as-called.ts';

const managerIn = (word = ''): string | undefined => /^(npm|npx|yarn|pnpm)(?:@|$)/.exec(word)?.[1];

/** corepack. It downloads nothing, and only adds the lab's pnpm. */
export const corepack = defineCommand({
  summary: 'Add pnpm, or run a package manager',
  usage: 'COMMAND [ARGUMENT]...',
  details: `Commands:
  enable, prepare, install, use, up, hydrate  Add the lab's pnpm
  npm, npx, yarn, pnpm                        Run it with the arguments`,
  helpFlags: '-h',
  refuse: refuseAsCalled,
  rewrite: (args) => (managerIn(args[0]) === undefined ? args : ['--', ...args]),
  flags: {
    showsVersion: flag.boolean('-v --version', 'Say which Corepack this is'),
    activation: flag.noEffect(
      '-g --global, --activate, --all',
      'the lab has one version of each package manager, which is always active',
    ),
    lacking: flag.notSimulated('--install-directory DIRECTORY, --cache-only, --json, -o --output [FILE]'),
  },
  async run(process, { showsVersion }, [command, ...args]) {
    const manager = managerIn(process.args[1]);
    if (manager === 'pnpm') addPnpm(process);
    if (manager !== undefined) return runCommand(process, [manager, ...args]);
    if (command === undefined || showsVersion)
      return printResult(process, 'Corepack, as the lab has it: `corepack enable` adds pnpm');
    if (/^(?:enable|prepare|install|use|up|hydrate)$/.test(command)) return addPnpm(process);
    if (/^(?:disable|pack|cache)$/.test(command))
      return process.complain(serverText('corepack: warning: {0} has no effect in this lab', command), 0);
    return process.complain(`Unknown Syntax Error: Command not found: ${command}`);
  },
});
