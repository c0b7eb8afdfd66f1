import { encodeText } from '../../../base/index.ts';
import { hasBuildSuffix, withoutBuildSuffix } from '../../../formats/index.ts';
import type { AppliedObject, ObjectName } from '../../../formats/messages/index.ts';
import { editorAppliedOf, type KubernetesObject, splitApiVersion } from '../../../kubernetes/api/index.ts';
import { sha256 } from '../../../platform/index.ts';
import { lastAppliedOf } from './last-applied.ts';

const stampLength = 16;

/** An object as the lab records it with its source. */
export function recordOf({ apiVersion, kind, name, namespace = '' }: ObjectName, stamp?: string): AppliedObject {
  const group = apiVersion ? splitApiVersion(apiVersion).group : undefined;
  return { kind, name, namespace, ...(group !== undefined && { group }), ...(stamp !== undefined && { stamp }) };
}

/** False if nothing records what was applied to an object, so that an apply can remove none of its fields. */
export const wasApplied = (live: KubernetesObject): boolean =>
  lastAppliedOf(live) !== undefined || editorAppliedOf(live) !== undefined;

/** False if somebody has created the object again or applied another manifest, since the lab has recorded it. */
export const isAsRecorded = ({ stamp }: AppliedObject, live: KubernetesObject): boolean =>
  wasApplied(live) && (stamp === undefined || stamp === appliedStampOf(live));

/** Changes when an object is created again, or applied from another manifest. A new build of its image is no change. */
export function appliedStampOf(live: KubernetesObject): string {
  const texts = (lastAppliedOf(live) ?? '').split('"');
  const manifest = texts.map((text) => (hasBuildSuffix(text) ? withoutBuildSuffix(text) : text));
  return sha256(encodeText([live.metadata.uid, ...manifest].join('"'))).slice(0, stampLength);
}
