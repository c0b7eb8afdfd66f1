/** Takes the place of platform/real/running-labs.ts, which tells labs apart by their process. A tab has only one. */
import type { PortProblem } from '../../../base/index.ts';
import { checkPort, type PortNeighbours } from '../../../platform/computer-ports.ts';
import { readOpenPorts } from '../../../platform/real/running-labs.ts';
import { realSockets } from '../../../platform/real/sockets.ts';

export { readOpenPorts };

const namesByFolder = new Map<string, string>();

/** The labs of this tab. */
export const realNeighbours: PortNeighbours = {
  hasPrivilegedPorts: false,
  async findLab(port) {
    for (const [folder, name] of namesByFolder) if ((await readOpenPorts(folder)).includes(port)) return name;
    return undefined;
  },
};

/** What a program would find if it listened on this port of the tab now. */
export const checkComputerPort = (port: number): Promise<PortProblem | undefined> =>
  checkPort(realSockets, realNeighbours, port);

/** Lets other labs and the tools name the lab of a folder. */
export async function registerRunningLab(folder: string, name: string): Promise<void> {
  namesByFolder.set(folder, name);
}
