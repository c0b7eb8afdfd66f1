import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

/** How many settings a pod's kernel keeps, and how long each may be. */
const sysctlsMax = 200;
const settingLengthMax = 256;

/** sysctl: shows the settings of the pod's kernel. Only root in a privileged container may change them. */
export const sysctl = defineCommand({
  summary: "Show or change the settings of the pod's kernel",
  usage: '[NAME[=VALUE]]...',
  helpFlags: '-h',
  flags: {
    showsAll: flag.boolean('-a -A', 'Show all settings'),
    onlyValues: flag.boolean('-n', 'Print values without their names'),
    onlyWrites: flag.boolean('-w', 'Insist on NAME=VALUE. Changes need root in a privileged container'),
    isQuiet: flag.boolean('-q', 'Print only errors'),
    skipsUnknown: flag.boolean('-e', 'Skip unknown names'),
  },
  async run(process, { showsAll, onlyValues, onlyWrites, isQuiet, skipsUnknown }, operands) {
    const { kernel, privileges, user } = process.system.spec;
    const mayWrite = privileges?.isPrivileged === true && user.uid === 0;
    const all = showsAll ? [...kernel.sysctls.keys()].sort() : [];
    let status = 0;
    for (const setting of [...all, ...operands]) {
      const [given = '', value] = setting.slice(0, settingLengthMax).split('=');
      const name = given.replaceAll('/', '.');
      if (value === undefined && onlyWrites) {
        status = await process.complain(`sysctl: error: '${name}' must be of the form name=value`);
        continue;
      }
      if (value !== undefined && !mayWrite) {
        status = await process.complain(`sysctl: error setting key '${name}': Read-only file system`);
        continue;
      }
      if (value !== undefined && kernel.sysctls.size < sysctlsMax) kernel.setSysctl(name, value);
      const shown = kernel.sysctls.get(name);
      if (shown === undefined && skipsUnknown) continue;
      if (shown === undefined) status = await process.complain(`sysctl: error: '${name}' is an unknown key`);
      else if (!isQuiet) await printText(process, onlyValues ? `${shown}\n` : `${name} = ${shown}\n`);
    }
    return status;
  },
});
