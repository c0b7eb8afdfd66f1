import { serverText } from '../../../../../base/index.ts';
import type { Process, Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';

/** The reboot kills the process, so the next command of its line never runs. */
const rebootNow = (node: ConfiguredNode, process: Process): Promise<number> =>
  process.block(node.reboot()).then(() => 0);

/** systemd: reboot. */
export const reboot = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: 'Restart the node. Its containers and sessions end',
    usage: '[now]',
    flags: { force: flag.noEffect('-f --force', 'a simulated node always restarts at once') },
    run: (process) => rebootNow(node, process),
  });

/** systemd: shutdown. A node that is off is a Fault, which the lab's terminal creates and deletes. */
export const shutdown = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: 'Restart the node',
    usage: 'now',
    flags: {
      action: flag.lastOf({
        reboot: flag.boolean('-r --reboot', 'Restart it'),
        halt: flag.boolean('-h -H -P --halt --poweroff', 'Not on a simulated node'),
      }),
    },
    run(process, { action }, [time = '+1']) {
      if (action !== 'reboot')
        return process.complain(
          serverText(
            "shutdown: nothing was changed\nhint: switch a node off and on in the lab's terminal, with: /usr/bin/minikube node stop|start NAME",
          ),
        );
      if (/^(?:now|\+?0)$/.test(time)) return rebootNow(node, process);
      return process.complain(
        serverText(
          'shutdown: nothing was changed\nhint: a simulated node restarts only at once, with: shutdown -r now',
        ),
      );
    },
  });
