/**
 * Runs inside a Node.js child before the learner's program. It makes the program see its pod: hostname, files, and a
 * network in which it listens and connects like the pod. It is bundled into one CommonJS file. From the lab, it may
 * import only types, `node-messages.ts`, `call-frames.ts`, `standard-input.ts`, `platform-packages.ts` and
 * `world/real/garbage`.
 */
import { syncBuiltinESMExports } from 'node:module';
import { collectGarbageAtExit } from '../../../platform/real/garbage/index.ts';
import { enterContainer, onStart } from './enter-container.ts';
import { findModulesInContainer } from './find-modules.ts';
import { limitMemory } from './limit-memory.ts';
import { showContainerPaths } from './module-paths.ts';
import { reportLoaded, reportUsage } from './report-usage.ts';
import { runProgram } from './run-program.ts';
import { showLinux } from './show-linux.ts';
import { patchStackTraces } from './stack-traces.ts';

const usedBytes = reportLoaded();
onStart((message) => {
  enterContainer(message);
  limitMemory(message.memoryBytesMax);
  collectGarbageAtExit();
  reportUsage(usedBytes);
  patchStackTraces();
  findModulesInContainer();
  showLinux();
  showContainerPaths();
  syncBuiltinESMExports();
  runProgram(message);
});
