import { byName, type Command, command } from '../../command-line/command.ts';
import { helpText } from '../../command-line/help.ts';
import { usageError } from '../../errors.ts';
import { changes } from './pause-resume-restart.ts';
import { history } from './history.ts';
import { status } from './status.ts';
import { undo } from './undo.ts';

export const rollout: Command = command({
  name: 'rollout',
  summary: 'Watch the rollout of a new version, or go back to an old one',
  usage: 'SUBCOMMAND',
  examples: [
    ['Wait until the new version runs', 'kubectl rollout status deployment/web'],
    ['Back to the version before', 'kubectl rollout undo deployment/web'],
  ],
  commands: byName([history, ...changes, status, undo]),
  async run({ kubectl, args, path }) {
    if (args.length > 0) throw usageError(path, `unknown command ${JSON.stringify(args.join(' '))}`);
    await kubectl.write(helpText(rollout, path));
    return 1;
  },
});
