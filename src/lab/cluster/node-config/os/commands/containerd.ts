import { drydockVersion, serverText } from '../../../../../base/index.ts';
import type { Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, printResult } from '../../../../../linux/lib/index.ts';
import { defaultContainerdConfig } from '../containerd-config.ts';

/** The command of the container runtime, which itself runs only as a service. */
export const containerd = (): Program =>
  defineCommand({
    summary: "Print the container runtime's default configuration",
    usage: 'config default',
    helpFlags: '-h',
    flags: { showsVersion: flag.boolean('-v --version', 'Print the version') },
    run(process, { showsVersion }, operands) {
      if (showsVersion) return printResult(process, `containerd 2 (simulated by Drydock ${drydockVersion})`);
      if (operands.join(' ') === 'config default') return printResult(process, defaultContainerdConfig.trimEnd());
      return process.complain(
        serverText(
          "containerd: a simulated node has only 'config default' and the service. See: systemctl status containerd",
        ),
      );
    },
  });
