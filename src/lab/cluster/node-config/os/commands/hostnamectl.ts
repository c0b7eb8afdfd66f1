import { encodeText, serverText } from '../../../../../base/index.ts';
import { kernelRelease, type Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, printResult, UsageError } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import { configLines } from '../config-lines.ts';
import { isHostname } from '../node-kernel.ts';

/** systemd: hostnamectl. */
export const hostnamectl = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: "Show or change the machine's host name",
    usage: '[status | hostname [NAME] | set-hostname NAME]',
    helpFlags: '-h',
    flags: { onlyName: flag.boolean('--static', 'Print only the name in /etc/hostname') },
    run(process, { onlyName }, [verb = 'status', name, ...rest]) {
      const { files } = process.system;
      if (!['status', 'hostname', 'set-hostname'].includes(verb))
        throw new UsageError(`Unknown command verb '${verb}'.`);
      if (rest.length > 0 || (verb === 'status' && name !== undefined)) throw new UsageError('Too many arguments.');
      if (name !== undefined) {
        if (!isHostname(name)) return process.complain(`Could not set static hostname: Invalid hostname '${name}'`);
        files.writeFile('/etc/hostname', encodeText(`${name}\n`));
        node.os.kernel.hostname = name;
        const hint = serverText(
          "hint: in the cluster and in the lab's terminal, this node keeps the name: {0}",
          node.name,
        );
        return name === node.name ? 0 : process.complain(hint, 0);
      }

      if (verb === 'set-hostname') throw new UsageError('Too few arguments.');
      const [saved = '(unset)'] = configLines(files, '/etc/hostname');
      if (onlyName || verb === 'hostname') return printResult(process, onlyName ? saved : node.os.kernel.hostname);
      return printResult(process, [
        ` Static hostname: ${saved}`,
        `      Machine ID: ${configLines(files, '/etc/machine-id')[0] ?? ''}`,
        'Operating System: Drydock (simulated node)',
        `          Kernel: Linux ${kernelRelease}`,
        '    Architecture: x86-64',
      ]);
    },
  });
