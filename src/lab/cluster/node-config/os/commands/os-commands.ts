import { FileError, type Program } from '../../../../../linux/kernel/index.ts';
import { wrapProgram } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import { apt, aptCache, aptMark } from './apt.ts';
import { containerd } from './containerd.ts';
import { exportfs } from './exportfs.ts';
import { gpg } from './gpg.ts';
import { hostnamectl } from './hostnamectl.ts';
import { lsmod, modprobe } from './modules.ts';
import { reboot, shutdown } from './power.ts';
import { swapoff, swapon } from './swap.ts';
import { sysctl } from './sysctl.ts';

/** The commands that set a machine up, by name. */
export function osCommands(node: ConfiguredNode): ReadonlyMap<string, Program> {
  const packages = { apt, 'apt-get': apt, 'apt-cache': aptCache, 'apt-mark': aptMark, gpg };
  const system = { containerd, exportfs, hostnamectl, lsmod, modprobe, reboot, shutdown, swapoff, swapon, sysctl };
  return new Map(
    Object.entries({ ...packages, ...system }).map(([name, create]) => [name, forRoot(name, create(node))]),
  );
}

/** Refuses other users, and reports a file that can't be written. */
const forRoot = (name: string, program: Program): Program =>
  wrapProgram(program, async (process) => {
    try {
      if (process.system.spec.user.uid !== 0) throw new FileError('EPERM');
      return (await program(process)) as number;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return process.complain(`${name}: ${error.message}`);
    }
  });
