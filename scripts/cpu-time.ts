import { readFileSync } from 'node:fs';

/** Linux counts CPU time in hundredths of a second, on every architecture that Node.js supports. */
const msPerTick = 10;

/** The CPU time of this process. On Linux it includes the child processes that have ended, and theirs. */
export function readCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + (process.platform === 'linux' ? readChildrenCpuMs() : 0);
}

function readChildrenCpuMs(): number {
  const stat = readFileSync('/proc/self/stat', 'utf8');
  // proc(5): the name ends at the last parenthesis, and cutime and cstime are the 14th and 15th fields after it.
  const [user, system] = stat
    .slice(stat.lastIndexOf(')') + 2)
    .split(' ')
    .slice(13, 15);
  return (Number(user) + Number(system)) * msPerTick;
}
