/** `drydock doctor`: tries what can differ between computers, and prints a report. The exit code is 1 if a check fails. */
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { codeOf } from '../../../base/index.ts';
import { rm } from '../../../platform/real/systems/index.ts';
import { parseDoctorOptions, usage, UsageError } from '../options.ts';
import { diskCheck } from './disk-check.ts';
import { portsCheck, tlsCheck } from './network-checks.ts';
import { childProcessCheck, confinementCheck, webAssemblyCheck } from './process-checks.ts';
import { pythonCheck } from './python-check.ts';
import { runChecks } from './report.ts';
import { terminalCheck } from './terminal-check.ts';

const checks = [
  childProcessCheck,
  confinementCheck,
  tlsCheck,
  portsCheck,
  diskCheck,
  webAssemblyCheck,
  pythonCheck,
  terminalCheck,
];

void runDoctor(process.argv.slice(3)).catch((error: unknown) => {
  if (error instanceof UsageError) exit(2, process.stderr, `${error.message}\n`);
  // The error's message would name a path.
  else exit(1, process.stdout, `Drydock can't use the system's temporary folder: ${codeOf(error)}\n`);
});

async function runDoctor(args: readonly string[]): Promise<void> {
  if (args.includes('--help')) return exit(0, process.stderr, `${usage}\n`);
  const { dataFolder, language } = parseDoctorOptions(args);
  const scratchFolder = await mkdtemp(path.join(tmpdir(), 'drydock-doctor-'));
  const cliPath = path.join(__dirname, 'cli.js');
  const report = await runChecks(checks, { dataFolder, scratchFolder, cliPath }, language);
  // On Windows, the folder of a check that hangs can't be removed. The report matters more.
  await rm(scratchFolder, { recursive: true, force: true }).catch(() => undefined);
  exit(report.hasFailed ? 1 : 0, process.stdout, report.text);
}

/** Ends the process after the text is written, even if a check still hangs. */
function exit(code: number, stream: NodeJS.WriteStream, text: string): void {
  stream.write(text, () => process.exit(code));
}
