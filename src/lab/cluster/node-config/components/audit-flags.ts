import { encodeText, messageOf, serverText } from '../../../../base/index.ts';
import { Auditor, parseAuditPolicy } from '../../../../control-plane/apiserver/index.ts';
import { folderName } from '../../../../linux/kernel/index.ts';
import { withPathError } from '../path-error.ts';
import { log, readText, type Run, wrapped } from './run.ts';

/** A node's disk is in memory. A full log becomes PATH.1, in place of the one before. */
const logMebibytesMax = 2;
/** A token in a body would let every reader of the node's files act as its owner, whatever folder they come from. */
const tokenField = /("token"|"token-secret"|\/last-applied-configuration"):"(?:[^"\\]|\\.)*"/g;

/** The auditor that the flags ask for. */
export async function readAuditor(run: Run): Promise<Auditor | undefined> {
  const { cluster, flags } = run;
  const [file, path] = [flags.get('audit-policy-file'), flags.get('audit-log-path')];
  for (const flag of ['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize'])
    if (path && Number(flags.get(flag)) < 0) throw new Error(`--${flag} ${flags.get(flag)} can't be a negative number`);
  const warnings: string[] = [];
  const policy = file ? wrapped('loading audit policy file: ', () => readPolicy(run, file, warnings)) : undefined;
  if (path && !file) warnings.push('No audit policy file provided, no events will be recorded for log backend');
  if (path && cluster.spec.isAudited)
    warnings.push(serverText('--audit-log-path has no effect: the audit log of drydock up is in use'));
  for (const warning of warnings) await log(run, 'W', warning);
  if (!path || policy === undefined || cluster.spec.isAudited) return undefined;
  const append = path === '-' ? (text: string) => run.process.post(1, text) : await openLog(run, path);
  const write = (line: string) => append(`${line.trimEnd().replace(tokenField, '$1:"REDACTED"')}\n`);
  return new Auditor(policy, { write }, cluster.machineClock);
}

function readPolicy(run: Run, file: string, warnings: string[]) {
  const text = wrapped(`failed to read file path ${JSON.stringify(file)}: `, () => readText(run, file));
  return wrapped('', () => parseAuditPolicy(text, (warning) => warnings.push(warning)), `: from file ${file}`);
}

async function openLog(run: Run, typedPath: string): Promise<(text: string) => void> {
  const { process, flags } = run;
  const { files } = process.system;
  const path = process.path(typedPath);
  const mebibytes = Math.min(Number(flags.get('audit-log-maxsize')) || logMebibytesMax, logMebibytesMax);
  const open = () =>
    withPathError('open', typedPath, () => files.open(path, { write: true, create: true, mode: 0o600 }));
  wrapped('ensureLogFile: ', () => {
    withPathError('mkdir', folderName(path), () => files.makeFolders(folderName(path)));
    open();
  });
  await log(run, 'I', serverText('the lab rotates {0} at {1} MiB, and keeps one older file', typedPath, mebibytes));
  let isFailing = false;
  return (text) => {
    if (process.exitCode !== undefined) return;
    try {
      const bytes = encodeText(text);
      const { node, volume } = open();
      if (node.kind !== 'file') return;
      if (node.lengthBytes + bytes.length > mebibytes * 1024 ** 2) {
        // It is copied because a file that is mounted by itself can't be renamed.
        const older = files.readFile(path).slice();
        files.writeFile(path, bytes);
        files.writeFile(`${path}.1`, older, 0o600);
      } else volume.append(node, bytes, process.system.nowMs());
      isFailing = false;
    } catch (error) {
      if (!isFailing) log(run, 'E', `Error in audit plugin 'log': ${messageOf(error)}`).catch(() => undefined);
      isFailing = true;
    }
  };
}
