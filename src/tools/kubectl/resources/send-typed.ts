import { annotationLastApplied, type KubernetesObject, type ObjectMeta } from '../../../kubernetes/api/index.ts';
import type { Call } from '../command-line/command.ts';
import { fieldManagerFlag, saveConfigFlag } from '../command-line/object-flags.ts';
import { dryRunFlag, printFlags } from '../command-line/print-flags.ts';
import { recordFlag } from '../command-line/record-flag.ts';
import type { Kubectl } from '../kubectl.ts';
import type { DryRun } from '../printers/name.ts';
import { type ChangeOptions, createObject } from '../server/write-objects.ts';
import { mappingOfKind } from '../server/mapping.ts';
import { asTyped } from './typed.ts';
import { type FlagValues, readBy } from '../../shared/index.ts';

/** An object that a command makes itself. */
export interface NewFields {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Partial<ObjectMeta>;
  readonly [field: string]: unknown;
}

/**
 * Creates an object that the command made itself. With --dry-run=client, only completes it. For built-in kinds only:
 * their resources are known without asking the server.
 */
export async function sendTyped(
  kubectl: Kubectl,
  { metadata, ...fields }: NewFields,
  namespaced: boolean,
  options: ChangeOptions & { readonly saveConfig?: boolean },
): Promise<KubernetesObject> {
  const place = namespaced && kubectl.isNamespaceGiven ? { namespace: kubectl.namespace } : {};
  let object = asTyped({ ...fields, metadata: { ...metadata, ...place } } as KubernetesObject);
  if (options.saveConfig === true) {
    const annotations = { ...metadata.annotations, [annotationLastApplied]: `${JSON.stringify(object)}\n` };
    object = asTyped({ ...object, metadata: { ...object.metadata, annotations } });
  }
  if (options.dryRun === 'client') return object;
  const mapping = mappingOfKind(fields.apiVersion, fields.kind, namespaced);
  return asTyped(await createObject(kubectl, { mapping, namespace: kubectl.namespace }, object, options));
}

/** The flags of run, expose and autoscale that say how they send and print their objects. */
export const sendFlags = (verb: string) => ({
  ...printFlags,
  ...dryRunFlag,
  ...recordFlag,
  ...saveConfigFlag,
  ...fieldManagerFlag(`kubectl-${verb}`),
  ...readBy({ sendByFlags }),
});

type SendFlags = ReturnType<typeof sendFlags>;

/** Like sendTyped, for a kind with namespaces, and with --record, --save-config and --field-manager. */
function sendByFlags(
  { 'field-manager': fieldManager, 'save-config': saveConfig, recorded }: FlagValues<SendFlags>,
  call: Call<SendFlags>,
  object: NewFields,
  dryRun: DryRun,
): Promise<KubernetesObject> {
  return sendTyped(call.kubectl, recorded(call, object as KubernetesObject) as NewFields, true, {
    dryRun,
    fieldManager,
    saveConfig: saveConfig && dryRun !== 'client',
  });
}
