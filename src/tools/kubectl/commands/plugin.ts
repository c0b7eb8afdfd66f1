import { byName, command } from '../command-line/command.ts';
import { boolean } from '../../shared/index.ts';
import { fail } from '../errors.ts';

const pluginList = command({
  name: 'list',
  summary: 'List the plugins on the PATH',
  usage: '[flags]',
  changesConfig: true,
  flags: { 'name-only': boolean('Only their names, without folders') },
  async run({ kubectl }, { 'name-only': nameOnly }) {
    const { environment, platform, files } = kubectl.machine;
    const separator = platform === 'win32' ? ';' : ':';
    const found: string[] = [];
    for (const folder of new Set((environment['PATH'] ?? '').split(separator))) {
      if (folder === '') continue;
      for (const name of await files.list(folder).catch(() => []))
        if (name.startsWith('kubectl-')) found.push(nameOnly ? name : files.join(folder, name));
    }
    if (found.length === 0) fail('unable to find any kubectl plugins in your PATH');
    await kubectl.print(`The following compatible plugins are available:\n\n${found.join('\n')}`);
  },
});

export const plugin = command({
  name: 'plugin',
  summary: 'Work with plugins: programs named kubectl-… on the PATH',
  usage: '[flags]',
  commands: byName([pluginList]),
});
