import { execFile } from 'node:child_process';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Confinement } from '../world.ts';
import { confiningFlags } from './program-flags.ts';

/** The first start of a program can be slow, because an antivirus program reads it. */
const probeMsMax = 20_000;

/** It loads a module that Electron patches, and tries to look at a file outside its folder. */
const probeScript = `require('child_process');
let verdict = 'open';
try { require('fs').statSync(process.execPath); } catch (error) { if (error.code === 'ERR_ACCESS_DENIED') verdict = 'confined'; }
console.log(verdict);`;

/**
 * Finds the strictest confinement under which an executable runs a script, with one child process for each step.
 * Electron knows the flags of its Node.js, but may crash under them or ignore them. Rejects if no script runs at all, or
 * if a probe is killed or times out: a busy machine is no reason to confine less.
 */
export async function probeConfinement(executable: string): Promise<Confinement> {
  const folder = path.join(tmpdir(), 'drydock-probe');
  const entryPath = path.join(tmpdir(), 'drydock-probe.js');
  for (const confinement of ['full', 'allow-addons'] as const) {
    const flags = confiningFlags(process.allowedNodeEnvironmentFlags, entryPath, folder, undefined, confinement);
    if ((await runProbe(executable, flags)) === 'confined') return confinement;
  }
  if ((await runProbe(executable, [])) === '') throw new Error('Node.js ends at its start, also without flags');
  return 'none';
}

/** Resolves with the script's verdict, or with '' if the executable has crashed or refused a flag. */
function runProbe(executable: string, flags: readonly string[]): Promise<string> {
  const options = { env: { ELECTRON_RUN_AS_NODE: '1' }, cwd: tmpdir(), timeout: probeMsMax, windowsHide: true };
  return new Promise((resolve, reject) => {
    execFile(executable, [...flags, '-e', probeScript], options, (error, output) => {
      if (error === null) resolve(output.trim());
      else if (typeof error.code === 'string') reject(new Error(`Node.js does not start: ${error.code}`));
      else if (error.killed || error.signal === 'SIGKILL') reject(new Error('Node.js did not start in time'));
      else resolve('');
    });
  });
}
