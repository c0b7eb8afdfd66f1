import { createProcesses } from '../../src/platform/real/processes.ts';
import { system } from '../../src/platform/real/systems/index.ts';

/** A process that starts three programs, waits for the end of the first, and tells the other two. argv: their code and a folder. */
const [entryPath = '', parent = ''] = process.argv.slice(2);
const processes = createProcesses(system);
const children = await Promise.all(
  [1, 2, 3].map(async () => {
    const folder = await processes.makeFolder(parent);
    return processes.fork({ entryPath, folder, heapMiBMax: 64, memoryBytesMax: 64 * 1024 * 1024 });
  }),
);
const [first, ...others] = children;
first?.kill('SIGKILL');
await first?.exited;
process.send?.(others.map((child) => child.pid));
process.once('disconnect', () => process.exit());
