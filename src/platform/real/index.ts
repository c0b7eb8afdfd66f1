import type { World } from '../world.ts';
import { realClock } from './clock.ts';
import { createRealDisk } from './disk.ts';
import { createProcesses } from './processes.ts';
import { realRandom } from './random.ts';
import { realSockets } from './sockets.ts';
import { system } from './systems/index.ts';
import { createTls } from './tls.ts';

const realProcesses = createProcesses(system);

/** The real world: this machine's time, random numbers, loopback and processes, and its disk below diskFolder. */
export function createRealWorld(diskFolder: string): World {
  return {
    clock: realClock,
    random: realRandom,
    disk: createRealDisk(diskFolder),
    sockets: realSockets,
    processes: realProcesses,
    tls: createTls(),
  };
}

export { writeCertificate } from './certificates.ts';
export { realClock, timerMsMax } from './clock.ts';
export { createFileCache } from './file-cache.ts';
export { findGit, type Git, type GitProgram, gitText, gitTextIfAny } from './git.ts';
export { isAlive } from './is-alive.ts';
export { lockFolder, lockHolder } from './lock.ts';
export { missingPythonPackages } from './packages/bundled-packages.ts';
export { createPackages } from './packages/machine-packages.ts';
export { toNodeDuplex } from './node-duplex.ts';
export { probeConfinement } from './probe-confinement.ts';
export { realRandom } from './random.ts';
export { checkComputerPort, readOpenPorts, realNeighbours, registerRunningLab } from './running-labs.ts';
export { realSockets } from './sockets.ts';
export { toByteReader, toByteWriter } from './streams.ts';
export { encodeFrame, readFrames } from './value-frames.ts';
export { watchTree } from './watch-tree.ts';
export { createUserFile, writeUserFile } from './write-user-file.ts';
export { openTextFolder } from './text-folder.ts';
export { openMachineFolder } from './machine-folder.ts';
export { readEtcdEndpoints } from './etcd-endpoints.ts';
export { limitMemory } from './limit-memory.ts';
export { type DownloadSettings, DownloadStatusError, openDownload } from './outbound/download.ts';
export { createRepoServer, serverStampName, stampOf, type Stamps } from './repo-server.ts';
