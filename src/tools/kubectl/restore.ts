import { encodeBase64, type Translate } from '../../base/index.ts';
import { type Restore, restoreBytesMax, resourceRefs } from '../../kubernetes/api/index.ts';
import { boolean, type FlagValues, type Machine, parseFlags, text } from '../shared/index.ts';
import { labFlags } from './config/lab-flags.ts';
import { describeError, fail } from './errors.ts';
import { createKubectl } from './kubectl.ts';

/** The flags of `drydock restore`. */
export const flags = {
  revision: text('A revision of this cluster'),
  'dry-run': boolean('Only say what would change'),
  json: boolean('Print the Restore object'),
  help: boolean('Show this help', { short: 'h' }),
};

const usage = `drydock restore FILE | FOLDER | --revision N   [--dry-run] [--json]

Puts the whole running cluster back. Objects keep their uids, and all pods run anew.
The files of volumes stay as they are.

  FILE           a file of: etcdctl snapshot save
  FOLDER         a folder of: etcdctl snapshot restore
  --revision N   a revision of this cluster, as in: kubectl get moments
  --dry-run      only say what would change
  --json         print the Restore object

A backup can bring programs that run on this computer, like a manifest. Restore only what you trust.
A real cluster has no such command: there you stop the API servers, and start etcd on the restored folder.
`;

/** Runs `drydock restore`, which shares kubectl's way to the server. Resolves with the exit code. Never rejects. */
export async function runRestore(machine: Machine, args: readonly string[]): Promise<number> {
  try {
    const parsed = parseFlags(flags, args);
    return await restoreWith(parsed.values as FlagValues<typeof flags>, machine, parsed.positional);
  } catch (error) {
    await machine.errors.write(`${describeError(error).text}\n`);
    return 1;
  }
}

/** Runs the parsed command line. Resolves with the exit code. */
export async function restoreWith(
  { revision, 'dry-run': isDryRun, json, help }: FlagValues<typeof flags>,
  machine: Machine,
  operands: readonly string[],
): Promise<number> {
  const [place, ...more] = operands;
  if (help || more.length > 0 || (place === undefined) === (revision === '')) {
    await (help ? machine.output : machine.errors).write(usage);
    return help ? 0 : 2;
  }
  const spec = place === undefined ? { revision } : { snapshot: await snapshotAt(machine, place) };
  const restore = await send(machine, spec, isDryRun);
  await machine.output.write(`${json ? JSON.stringify(restore) : reportOf(restore, machine.output.t)}\n`);
  return 0;
}

async function snapshotAt({ files, environment, errors }: Machine, place: string): Promise<string> {
  const file = (await files.stat(place))?.isFolder ? files.join(place, 'member', 'snap', 'db') : place;
  const { sizeBytes } = (await files.stat(file)) ?? fail(`there is no file ${file}`);
  if (sizeBytes === 0) fail(`${file} is empty`);
  if (sizeBytes > restoreBytesMax)
    fail(
      errors.t(
        'a running lab takes at most {0} MiB. Stop it, and run: drydock up --restore FILE --data-dir "{1}"',
        restoreBytesMax / 2 ** 20,
        environment['DRYDOCK_LAB'] ?? 'LAB_FOLDER',
      ),
    );
  return encodeBase64(await files.read(file));
}

async function send(machine: Machine, spec: Restore['spec'], isDryRun: boolean): Promise<Restore> {
  const kubectl = await createKubectl(machine, await labFlags(machine), 'drydock restore');
  const { group, version, resource, kind } = resourceRefs.Restore;
  const body = { apiVersion: `${group}/${version}`, kind, metadata: {}, spec };
  try {
    const query = { dryRun: isDryRun ? 'All' : undefined };
    return await kubectl.api.request<Restore>('POST', `/apis/${group}/${version}/${resource}`, { body, query });
  } finally {
    kubectl.end();
  }
}

function reportOf({ status }: Restore, t: Translate): string {
  if (status === undefined) return '';
  const lines = (['created', 'changed', 'deleted'] as const).flatMap((how) => {
    const { count, examples } = status[how];
    return [`${how}: ${count}`, ...[...examples, ...(count > examples.length ? ['…'] : [])].map((name) => `  ${name}`)];
  });
  if (status.keepsSecrets) lines.push(t("Secrets stay as they are now, because the cluster's older past has none."));
  if (status.fromAnotherLab) lines.push(t('The snapshot comes from another lab.'));
  if (status.untrusted !== undefined)
    lines.push(
      t('Programs wait until you trust these objects from an untrusted folder, in VS Code or with drydock up --trust:'),
      ...status.untrusted.map((name) => `  ${name}`),
    );
  if (status.clockMovedTo !== undefined)
    lines.push(
      t("The cluster's clock was put forward to {0}, the snapshot's time. It never goes back.", status.clockMovedTo),
    );
  if (status.undoRevision === undefined) return [...lines, t('Nothing was changed (dry run).')].join('\n');
  return [
    ...lines,
    t('Restored revision {0}. All pods start anew.', status.revision),
    t('To go back: drydock restore --revision {0}', status.undoRevision),
  ].join('\n');
}
