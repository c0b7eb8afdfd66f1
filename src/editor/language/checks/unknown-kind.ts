import type { Scalar, YAMLMap } from 'yaml';
import { splitApiVersion } from '../../../kubernetes/api/index.ts';
import { closest, type Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { errorAt, rangeOf, stringAt, valueOf } from '../documents/nodes.ts';
import { changesForNewVersion } from '../fixes/old-versions.ts';
import { changeTo, type Problem, quote, withMeant } from '../problem.ts';
import { kindsNamed, type SchemaSource } from '../schema/schema.ts';
import { mistyped } from '../fixes/mistyped.ts';

/**
 * The problem of a manifest whose apiVersion and kind the schema does not have. An unknown group with a dot is no
 * problem: it may belong to a CustomResourceDefinition.
 */
export function unknownKind(
  document: ManifestDocument,
  root: YAMLMap,
  schema: SchemaSource,
  translate: Translate,
): Problem | undefined {
  const problem = explainUnknownKind(document, root, schema, translate);
  if (problem?.fix === undefined) return problem;
  const { group } = splitApiVersion(stringAt(root, 'apiVersion') ?? '');
  const isLikeCustom = schema.kinds.some(
    ({ isCustom, apiVersion, kind }) =>
      isCustom && (apiVersion.startsWith(`${group}/`) || kind === stringAt(root, 'kind')),
  );
  // It may be right as it is, with a definition that we don't see.
  return isLikeCustom && group.includes('.') ? { ...problem, fix: { ...problem.fix, isManual: true } } : problem;
}

function explainUnknownKind(
  document: ManifestDocument,
  root: YAMLMap,
  { kinds, isPatch, getsSelector }: SchemaSource,
  translate: Translate,
): Problem | undefined {
  const [versionNode, kindNode] = [valueOf(root, 'apiVersion'), valueOf(root, 'kind')] as [Scalar, Scalar];
  const [apiVersion, kind] = [String(versionNode.value), String(kindNode.value)];
  const removed = insteadOfRemoved(apiVersion, kind, translate);
  if (removed !== undefined) return errorAt(kindNode, 'unknown-kind', removed);

  const versionsOfKind = kindsNamed(kinds, kind).map((known) => known.apiVersion);
  const kindsOfVersion = kinds.filter((known) => known.apiVersion === apiVersion).map((known) => known.kind);
  const [elsewhere] = versionsOfKind;
  if (kindsOfVersion.length > 0 && elsewhere !== undefined) {
    const message = translate('{0} is in {1}, not in {2}', kind, elsewhere, apiVersion);
    return errorAt(versionNode, 'unknown-api-version', message, changeTo(rangeOf(versionNode), elsewhere, translate));
  }
  if (kindsOfVersion.length > 0) {
    const allKinds = kinds.map((known) => known.kind);
    const message = translate('There is no kind {0} in {1}', quote(kind), apiVersion);
    return mistyped(
      kindNode,
      'unknown-kind',
      message,
      closest(kind, kindsOfVersion) ?? closest(kind, allKinds),
      translate,
    );
  }

  const { group } = splitApiVersion(apiVersion);
  const groups = kinds.map((known) => splitApiVersion(known.apiVersion).group);
  // Kinds of CustomResourceDefinitions and configuration files of programs have groups that we don't know.
  const mayBeCustom = group.includes('.') && !groups.includes(group);
  if (mayBeCustom && (elsewhere === undefined || closest(group, groups) === undefined)) return undefined;
  const isOfOtherTool = group !== '' && closest(group, groups) === undefined && group !== 'extensions';
  if (
    isOfOtherTool &&
    closest(
      kind,
      kinds.map((known) => known.kind),
    ) === undefined
  )
    return undefined;
  const meant = versionsOfKind.at(-1) ?? closest(apiVersion, new Set(kinds.map((known) => known.apiVersion)));
  const isOld = elsewhere !== undefined && /v\d+(alpha|beta)\d+$/.test(apiVersion);
  const message =
    isOld && meant !== undefined
      ? translate('Kubernetes no longer has {0}. {1} is now in {2}.', apiVersion, kind, meant)
      : withMeant(translate('There is no apiVersion {0}', quote(apiVersion)), meant, translate);
  const change = changeTo(rangeOf(versionNode), meant, translate);
  const hasSelector = (isPatch || getsSelector) && meant === 'apps/v1';
  const more = hasSelector ? [] : changesForNewVersion(document, root, kind);
  const fix = change && { ...change, edits: [...change.edits, ...more] };
  return errorAt(versionNode, 'unknown-api-version', message, fix);
}

/**
 * What to use instead of a kind that Kubernetes has removed altogether. Undefined for all other kinds. Kubernetes: the
 * guide for deprecated API versions.
 */
function insteadOfRemoved(apiVersion: string, kind: string, translate: Translate): string | undefined {
  const { group } = splitApiVersion(apiVersion);
  switch (`${kind}.${group}`) {
    case 'PodSecurityPolicy.policy':
    case 'PodSecurityPolicy.extensions':
      return translate(
        'Kubernetes 1.25 has removed PodSecurityPolicy. Use Pod Security Admission instead: give the namespace a label such as {0}.',
        'pod-security.kubernetes.io/enforce: baseline',
      );
    case 'PodPreset.settings.k8s.io':
      return translate('Kubernetes 1.20 has removed PodPreset. Write its settings into the pods instead.');
    case 'ThirdPartyResource.extensions':
      return translate('Kubernetes 1.8 has removed ThirdPartyResource. Use a CustomResourceDefinition instead.');
    default:
      return undefined;
  }
}
