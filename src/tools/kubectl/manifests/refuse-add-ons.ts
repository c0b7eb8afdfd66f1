import { addOnAdvice, findAddOn } from '../../../base/index.ts';
import { fail } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import type { DryRun } from '../printers/name.ts';
import type { ManifestObject } from './read-manifests.ts';

/** Asks the server, so it also works in a pod, and under any name in a kubeconfig. False if it does not answer. */
export async function isDrydockLab({ api }: Pick<Kubectl, 'api'>): Promise<boolean> {
  const version = await api.get<{ readonly compiler?: string }>('/version').catch(() => undefined);
  return version?.compiler === 'drydock';
}

/** Rejects if the objects would install a well-known add-on into a lab. A dry run only warns. */
export async function refuseAddOns(
  kubectl: Kubectl,
  objects: readonly ManifestObject[],
  dryRun: DryRun,
): Promise<void> {
  const found = findAddOn(objects);
  if (found === undefined || !(await isDrydockLab(kubectl))) return;
  const problem = `${found.source} installs ${found.addOn.name}, which this lab can't run`;
  if (dryRun !== 'none') return kubectl.warn(`${problem}.\n${addOnAdvice(found.addOn)}`);
  const hasOtherFiles = objects.some(({ source }) => source !== found.source);
  const more = hasOtherFiles ? '\nApply your own files without those of this add-on.' : '';
  fail(`${problem}. Nothing was changed.\n${addOnAdvice(found.addOn)}${more}`);
}
