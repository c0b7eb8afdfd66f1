import { byName, command } from '../../command-line/command.ts';
import { contextCommands } from './contexts.ts';
import { entryCommands } from './clusters-and-users.ts';
import { propertyCommands } from './set-and-unset.ts';
import { view } from './view.ts';

export const config = command({
  name: 'config',
  summary: 'Read and change kubeconfig files',
  usage: 'SUBCOMMAND [options]',
  description: 'Changes the file of --kubeconfig, or else the files in KUBECONFIG, or else ~/.kube/config.',
  commands: byName(
    [...contextCommands, ...entryCommands, ...propertyCommands, view].sort((a, b) => (a.name < b.name ? -1 : 1)),
  ),
});
