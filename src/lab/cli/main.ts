import { drydockVersion, messageOf } from '../../base/index.ts';
import { type ClusterHostMessage, trialLabVerb } from '../../formats/messages/index.ts';
import { DamagedDataError, NewerDataError } from '../cluster/index.ts';
import { formatEtcdFiles } from '../../tools/shared/index.ts';
import { printEtcdVariables } from './etcd-env.ts';
import { runUp } from './up.ts';
import { parseFilesOptions, parseUpOptions, usage, UsageError } from './options.ts';
import { tellWindow } from './tell-window.ts';

const [verb, ...args] = process.argv.slice(2);
if (verb === 'up' && !args.includes('--help')) void orExit(() => runUp(parseUpOptions(args)));
else if (verb === trialLabVerb && process.send !== undefined)
  void orExit(() => runUp({ ...parseUpOptions(['--memory']), isForTrial: true }));
else if (verb === 'etcd-env' && !args.includes('--help')) void orExit(() => printEtcdVariables(args));
else if (verb === 'files' && !args.includes('--help')) void orExit(printFiles);
else if (verb === '--version') process.stdout.write(`drydock ${drydockVersion}\n`);
else if (verb === undefined || ['up', 'etcd-env', 'files', 'help', '--help'].includes(verb))
  exit(verb === undefined ? 2 : 0, usage);
else if (verb === 'etcdutl')
  exit(
    2,
    "etcdutl is on the node: drydock ssh node-1. Here, 'snapshot status' and 'snapshot restore' are in: drydock etcdctl",
  );
else exit(2, `unknown command ${JSON.stringify(verb.slice(0, 80))}; try: drydock up`);

async function printFiles(): Promise<void> {
  const { dataFolder, text } = parseFilesOptions(args);
  process.stdout.write(await formatEtcdFiles(dataFolder, text));
}

/** Runs a command. Reports an error in one line for the user, and to the window that has started this program. */
async function orExit(run: () => Promise<void>): Promise<void> {
  try {
    await run();
  } catch (error) {
    await tellWindow(failureMessage(error));
    if (error instanceof UsageError) exit(2, error.message);
    exit(1, messageOf(error));
  }
}

function failureMessage(error: unknown): ClusterHostMessage {
  if (error instanceof DamagedDataError) return { type: 'damaged', report: error.report };
  return { type: error instanceof NewerDataError ? 'newer' : 'failed', message: messageOf(error) };
}

function exit(code: number, message: string): never {
  process.stderr.write(`${message}\n`);
  process.exit(code);
}
