import { apiVersionOf, hasReason, kindText, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { toCompactJson } from '../../../../formats/index.ts';
import { fail, withSource } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { lastAppliedOf } from '../../resources/last-applied.ts';
import { type ApplyPatch, threeWayPatch } from '../../resources/apply-patch.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import { type ChangeOptions, patchObject, placePath } from '../../server/write-objects.ts';
import { groupVersionResource } from '../../server/mapping.ts';

/** How often a patch is sent again if somebody else has changed the object meanwhile. */
const retriesMax = 5;
const retryDelayMs = 1000;

/** How `apply` patches an object. */
export interface PatchOptions extends ChangeOptions {
  /** False: fails instead of changing a value that differs from the last apply. */
  readonly overwrite?: boolean;
}

/** Like threeWayPatch. Its error shows all three versions. */
function createApplyPatch(current: KubernetesObject, modified: KubernetesObject, overwrite: boolean): ApplyPatch {
  try {
    // The server would call such a custom object invalid, and --force would then delete it.
    if (modified.kind !== current.kind) throw new Error(`precondition failed for: map[kind:${modified.kind}]`);
    return threeWayPatch(current, modified, overwrite);
  } catch (error) {
    fail(
      `creating patch with:\noriginal:\n${lastAppliedOf(current) ?? ''}\nmodified:\n${toCompactJson(modified)}\n\ncurrent:\n${toCompactJson(current)}\n\nfor:: ${messageOf(error)}`,
    );
  }
}

/**
 * Patches the object on the server as `apply` does. Tries again if somebody changed the object meanwhile. Resolves with
 * undefined if there was nothing to change. Rejects with upstream's text. Kubernetes: kubectl/pkg/cmd/apply, Patcher.
 */
export async function applyPatch(
  kubectl: Kubectl,
  target: LoadedTarget,
  live: KubernetesObject,
  modified: KubernetesObject,
  { overwrite = true, ...options }: PatchOptions,
): Promise<KubernetesObject | undefined> {
  const { source } = target;
  let current = live;
  for (let tries = 0; ; tries++) {
    let patch: ApplyPatch | undefined;
    try {
      patch = createApplyPatch(current, modified, overwrite);
      if (patch.text === '{}') return undefined;
      return await patchObject(kubectl, target, patch.type, patch.text, options);
    } catch (error) {
      if (!hasReason(error, 'Conflict') || tries === retriesMax) {
        throw withSource(
          `applying patch:\n${patch?.text ?? ''}\nto:\n${describeTarget(target)}\nfor:`,
          source,
          withSource('patching', source, error),
        );
      }
      if (tries > 0) await kubectl.machine.clock.sleep(retryDelayMs);
      current = await kubectl.api.get(placePath(target));
    }
  }
}

/** How errors name an object. Kubernetes: cli-runtime's resource.Info.String. */
export function describeTarget({ mapping, name, namespace, object }: LoadedTarget): string {
  return `Resource: "${groupVersionResource(mapping)}", GroupVersionKind: "${kindText(apiVersionOf(mapping), object.kind ?? mapping.kind)}"\nName: ${JSON.stringify(name)}, Namespace: ${JSON.stringify(namespace)}`;
}
