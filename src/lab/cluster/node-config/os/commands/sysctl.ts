import { serverText } from '../../../../../base/index.ts';
import type { Process, Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, printLines, UsageError } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import { configLines, readProblem } from '../config-lines.ts';
import { ipForward, type NodeKernel, parseSysctl, sysctlPaths } from '../node-kernel.ts';

interface Options {
  readonly onlyValues: boolean;
  readonly onlyWrites: boolean;
  readonly isQuiet: boolean;
  readonly skipsUnknown: boolean;
}

const stillForwards = serverText(
  "hint: the lab's network goes on working. On a real node, pods would lose connections.",
);
const fewSettings = serverText('hint: a simulated node has only some settings. List them with: sysctl -a');

/** Linux: procps, sysctl. A container has busybox's, which reads no files. */
export const sysctl = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: "Show or change the settings of the node's kernel",
    usage: '[NAME[=VALUE]]...',
    details: "kubeadm checks net.ipv4.ip_forward. No setting changes the lab's network or its pods.",
    helpFlags: '-h',
    flags: {
      showsAll: flag.boolean('-a -A --all', 'Show all settings'),
      loadsAll: flag.boolean('--system', 'Apply /etc/sysctl.d/*.conf and /etc/sysctl.conf, as a boot does'),
      loaded: flag.text('-p -f --load [FILE]', 'Apply these files (default: /etc/sysctl.conf)'),
      onlyValues: flag.boolean('-n --values', 'Print values without their names'),
      onlyWrites: flag.boolean('-w --write', 'Insist on NAME=VALUE'),
      isQuiet: flag.boolean('-q --quiet', 'Do not print what is set'),
      skipsUnknown: flag.boolean('-e --ignore', 'Skip unknown names'),
    },
    async run(process, { showsAll, loadsAll, loaded, onlyValues, onlyWrites, isQuiet, skipsUnknown }, operands) {
      const { kernel } = node.os;
      const { files } = process.system;
      const readsFiles = loadsAll || loaded !== undefined;
      const options = { onlyValues, isQuiet, skipsUnknown, onlyWrites: onlyWrites || readsFiles };
      let status = 0;
      if (!readsFiles) {
        const settings = showsAll ? [...kernel.sysctls.keys()].sort() : operands;
        if (settings.length === 0) throw new UsageError('no variables specified');
        for (const setting of settings) status |= await applySetting(process, kernel, setting, options);
        return status;
      }

      const named = [loaded || [], operands].flat().map((path) => process.path(path));
      for (const path of loadsAll ? sysctlPaths(files) : named.length > 0 ? named : ['/etc/sysctl.conf']) {
        const problem = readProblem(files, path);
        if (problem !== undefined) {
          status |= await process.complain(`sysctl: cannot open "${path}": ${problem}`);
          continue;
        }
        if (loadsAll && !isQuiet) await process.print(`* Applying ${path} ...\n`);
        for (const line of configLines(files, path)) status |= await applySetting(process, kernel, line, options);
      }
      return status;
    },
  });

async function applySetting(process: Process, kernel: NodeKernel, setting: string, options: Options): Promise<number> {
  const { name, value, isOptional } = parseSysctl(setting);
  if (value === undefined && options.onlyWrites)
    return process.complain(`sysctl: "${name}" must be of the form name=value`);
  const error = value === undefined ? undefined : kernel.writeSysctl(name, value);
  const shown = [...kernel.sysctls].filter(([key]) => `${key}.`.startsWith(`${name}.`));
  if (error !== undefined && isOptional) return 0;
  if (error === 'EINVAL') return process.complain(`sysctl: setting key "${name}": Invalid argument`);
  if (error === 'ENOENT' || shown.length === 0) {
    const lacksModule = name.startsWith('net.bridge') && !kernel.modules.has('br_netfilter');
    const hint = lacksModule ? serverText('hint: load its module first, with: modprobe br_netfilter') : fewSettings;
    const path = `/proc/sys/${name.replaceAll('.', '/')}`;
    return options.skipsUnknown
      ? 0
      : process.complain(`sysctl: cannot stat ${path}: No such file or directory\n${hint}`);
  }

  if (value !== undefined && options.isQuiet) return 0;
  await printLines(
    process,
    shown.map(([key, text]) => (options.onlyValues ? text : `${key} = ${text}`)),
  );
  const isForPods = name === ipForward || name === 'net.bridge.bridge-nf-call-iptables';
  return isForPods && value === '0' ? process.complain(stillForwards, 0) : 0;
}
