import { message, messageOf } from '../../../base/index.ts';
import { downloadRefusal, type Machine } from '../../shared/index.ts';
import { fail } from '../errors.ts';
import { labRegistry, pullChart, type Pulled, referenceOf } from './registry.ts';
import { pullFromServer, type RegistryAccess } from './remote-registry.ts';

const localhostHint = message(
  "Here localhost means the lab's registry, which has only what you have pushed with 'helm push'.",
);
const pushedHint = message("You have pushed this chart to the lab's registry, so helm looks only there.");

/** Gets an oci:// chart from the lab's registry if it was pushed there, and otherwise from the server that it names. */
export async function pullFromLabOrServer(machine: Machine, range: string, access: RegistryAccess): Promise<Pulled> {
  const reference = referenceOf(access.repository.url);
  const tag = reference.version.replaceAll('_', '+');
  const hasTag = tag !== '' && !tag.includes(':');
  if (hasTag && range !== '' && range !== tag) fail(`chart reference and version mismatch: ${range} is not ${tag}`);

  const lab = labRegistry(machine, reference);
  if (machine.isContainer === true || reference.name.startsWith('localhost/'))
    return pullChart({ ...lab, missingHint: localhostHint }, reference, range);

  let labProblem = `${reference.repository}: not found`;
  const tags = await lab.listTags().catch((error: unknown) => {
    labProblem = messageOf(error); // a public chart needs no running lab
  });
  if (tags !== undefined) return pullChart({ ...lab, missingHint: pushedHint }, reference, range);

  const refusal = downloadRefusal(machine);
  if (refusal !== undefined) fail(labProblem, refusal);
  return pullFromServer(machine, reference, range, access);
}
