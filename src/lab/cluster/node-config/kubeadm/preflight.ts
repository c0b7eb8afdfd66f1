// Kubernetes: cmd/kubeadm/app/preflight.
import { serverText } from '../../../../base/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { flag } from '../../../../linux/lib/index.ts';
import { exists } from '../os/config-lines.ts';
import { machineChecks, type PreflightCheck } from '../os/preflight.ts';
import type { ConfiguredNode } from '../types.ts';
import { KubeadmError, splitValues } from './host.ts';

/** For init and join. */
export const preflightFlags = {
  ignored: flag.texts('--ignore-preflight-errors LIST', "Checks that only warn, or 'all'"),
  name: flag.text('--node-name NAME', "In the lab, only the machine's own name"),
};

/** Fails if the file exists. */
export const fileCheck = ({ files }: ConfiguredNode, path: string): PreflightCheck => ({
  name: `FileAvailable-${path.replaceAll('/', '-')}`,
  fails: exists(files, path),
  message: `${path} already exists`,
});

/** Fails if the port is in use. */
export const portCheck = (port: number, fails: boolean): PreflightCheck => ({
  name: `Port-${port}`,
  fails,
  message: `Port ${port} is in use`,
});

/** Runs the checks of the operating system, and these. Prints what fails, and rejects if one of those is fatal. */
export async function runPreflight(
  node: ConfiguredNode,
  process: Process,
  checks: readonly PreflightCheck[],
  ignoredLists: readonly string[],
): Promise<void> {
  await process.print('[preflight] Running pre-flight checks\n');
  const ignored = splitValues(ignoredLists).map((name) => name.toLowerCase());
  const { hostname } = node.os.kernel;
  const renamed = {
    name: 'Hostname',
    isWarning: true,
    fails: hostname !== node.name,
    message: serverText('a real Node would be named "{0}". In the lab it is always {1}', hostname, node.name),
  };
  let errors = '';
  for (const { name, message, isWarning } of [...machineChecks(node), renamed, ...checks].filter(
    ({ fails }) => fails,
  )) {
    if (isWarning || ignored.includes('all') || ignored.includes(name.toLowerCase()))
      await process.write(2, `\t[WARNING ${name}]: ${message}\n`);
    else errors += `\t[ERROR ${name}]: ${message}\n`;
  }
  if (errors === '') return;
  const advice = 'If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`';
  await process.write(2, `[preflight] Some fatal errors occurred:\n${errors}[preflight] ${advice}\n`);
  throw new KubeadmError('error execution phase preflight: preflight checks failed');
}
