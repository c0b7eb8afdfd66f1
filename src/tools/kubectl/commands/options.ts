import { command } from '../command-line/command.ts';
import { globalFlags } from '../command-line/global-flags.ts';
import { flagLines } from '../command-line/help.ts';

export const options = command({
  name: 'options',
  summary: 'List the flags that every command takes',
  hidden: true,
  usage: '',
  async run({ kubectl }) {
    await kubectl.write(
      `${flagLines(globalFlags, 'The following options can be passed to any command:').join('\n')}\n`,
    );
  },
});
