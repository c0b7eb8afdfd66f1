import { serverText } from '../../../../../base/index.ts';
import { kernelRelease, type Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, printResult, UsageError } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import { kernelModules, type NodeKernel } from '../node-kernel.ts';

const usersOf = ({ modules }: NodeKernel, name: string): readonly string[] =>
  [...modules].filter((other) => kernelModules.get(other) === name);

/** Linux: kmod, modprobe. */
export const modprobe = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: 'Load a kernel module until the next boot, which reads /etc/modules-load.d',
    usage: 'MODULE...',
    details: `br_netfilter adds the settings net.bridge.*. The others only show in lsmod.\nModules: ${[...kernelModules.keys()].join(' ')}`,
    helpFlags: '-h',
    flags: {
      loadsAll: flag.boolean('-a --all', 'Load several modules'),
      removes: flag.boolean('-r --remove', 'Unload them'),
      isQuiet: flag.boolean('-q --quiet', 'Print no errors'),
      lacking: flag.notSimulated('-v --verbose'),
    },
    async run(process, { loadsAll, removes, isQuiet }, operands) {
      const { kernel } = node.os;
      const fail = (problem: string) => (isQuiet ? 1 : process.complain(`modprobe: FATAL: Module ${problem}`));
      if (operands.length === 0) throw new UsageError('ERROR: missing parameters. See -h.');
      const names = loadsAll || removes ? operands : operands.slice(0, 1);
      if (names.length < operands.length)
        await process.complain(
          serverText('modprobe: parameters have no effect here. To load several modules, add -a.'),
        );
      let status = 0;
      for (const name of names.map((spelling) => spelling.replaceAll('-', '_'))) {
        if (!kernelModules.has(name))
          status = await fail(`${name} not found in directory /lib/modules/${kernelRelease}`);
        else if (!removes) kernel.loadModule(name);
        else if (usersOf(kernel, name).length > 0) status = await fail(`${name} is in use.`);
        else kernel.unloadModule(name);
      }
      return status;
    },
  });

/** Linux: kmod, lsmod. A simulated module has no size. */
export const lsmod = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: 'List the loaded kernel modules',
    flags: {},
    run(process) {
      const { kernel } = node.os;
      const rows = [...kernel.modules].reverse().map((name) => {
        const users = usersOf(kernel, name);
        return `${name.padEnd(27)}0  ${users.length} ${users.join()}`.trimEnd();
      });
      return printResult(process, ['Module                  Size  Used by', ...rows]);
    },
  });
