/**
 * Runs inside a Node.js child before the learner's program. It makes the program see its pod: hostname, files, and a
 * network in which it listens and connects like the pod. It is bundled into one CommonJS file. From the lab, it may
 * import only types, `node-messages.ts`, `call-frames.ts` and `world/real/garbage`.
 */
import { syncBuiltinESMExports } from 'node:module';
import { collectGarbageAtExit } from '../../../../platform/real/garbage/index.ts';
import type { StartMessage } from '../node-messages.ts';
import { listenToRuntime, tell } from './channel.ts';
import { patchChildren } from './children.ts';
import { patchDatagrams } from './datagrams.ts';
import { patchFiles } from './files.ts';
import { findModulesInContainer } from './find-modules.ts';
import { joinParent } from './forked.ts';
import { hideElectron } from './hide-electron.ts';
import { limitMemory } from './limit-memory.ts';
import { patchNames } from './name-lookup.ts';
import { patchNetwork } from './network.ts';
import { waitForReaders } from './output.ts';
import { place } from './place.ts';
import { patchProcess } from './process.ts';
import { reportUsage } from './report-usage.ts';
import { runProgram } from './run-program.ts';
import { patchSystem } from './os.ts';
import { patchThreads } from './threads.ts';
import { refuseUnsupported } from './unsupported.ts';

listenToRuntime((message) => {
  if (message.type === 'start') start(message);
  else process.emit(message.name, message.name);
});

function start(message: StartMessage): void {
  tell({ type: 'ready', isConfined: process.permission?.has('fs.read', '/') === false });
  place.codeFolder = message.codeFolder;
  place.workingFolder = message.workingFolder;
  hideElectron();
  patchProcess(message);
  patchSystem(message);
  patchChildren();
  patchNetwork(message, joinParent());
  patchThreads();
  patchNames(message);
  patchDatagrams();
  patchFiles();
  refuseUnsupported();
  waitForReaders();
  limitMemory(message.memoryBytesMax);
  collectGarbageAtExit();
  reportUsage();
  findModulesInContainer();
  syncBuiltinESMExports();
  runProgram(message);
}
