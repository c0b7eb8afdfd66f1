// The types of src/kubernetes/api/schema/facts.json, for the generators. The facts come from the Go structs of k8s.io/api/*/v1,
// autoscaling/v2, meta/v1, apiextensions/v1 and apiregistration/v1: their json and protobuf tags, and the markers in
// their comments (+optional, +listType, +default, +enum, …). extract-facts.ts writes the file.

/** Properties of a field besides its name and type. */
export interface FactExtra {
  /** No omitempty in Go, and not marked +optional: the field is always written, and OpenAPI calls it required. */
  readonly required?: boolean;
  /** No omitempty in Go, but marked +optional: the field is always written. */
  readonly written?: boolean;
  /** omitempty in Go, but marked +required: OpenAPI calls it required. */
  readonly mandatory?: boolean;
  readonly inline?: boolean;
  readonly patchStrategy?: string;
  readonly patchMergeKey?: string;
  readonly listType?: string;
  readonly listMapKeys?: readonly string[];
  readonly mapType?: string;
  readonly structType?: string;
  /** As JSON. */
  readonly default?: string;
}

/** A field: its JSON name (null: inlined), Go type, protobuf number (0: none), and other properties. */
export type FactField = readonly [name: string | null, goType: string, protoNumber: number, extra?: FactExtra];

/** Facts of the Go types of the Kubernetes API. */
export interface Facts {
  readonly types: Readonly<Record<string, readonly FactField[]>>;
  readonly aliases: Readonly<Record<string, string>>;
  readonly enums: Readonly<Record<string, readonly string[]>>;
  /** Types declared with +union: the field that says which member is set ('' if none), and the members' Go names. */
  readonly unions: Readonly<
    Record<string, readonly [discriminator: string, members: Readonly<Record<string, string>>]>
  >;
  /** Types declared with +structType=atomic. */
  readonly atomicStructs: readonly string[];
}

/** The path of the facts, from the repository's root. */
export const factsFile = 'src/kubernetes/api/schema/facts.json';

export const meta = 'io.k8s.apimachinery.pkg.apis.meta.v1.';

/** The API groups in types.ts. If two groups have a type of the same name, the earlier group gets the short name. */
export const typedGroups = [
  'core.v1',
  'apps.v1',
  'batch.v1',
  'autoscaling.v2',
  'autoscaling.v1',
  'policy.v1',
  'networking.v1',
  'discovery.v1',
  'events.v1',
  'coordination.v1',
  'node.v1',
  'scheduling.v1',
  'storage.v1',
  'rbac.v1',
  'authentication.v1',
  'authorization.v1',
  'certificates.v1',
  'admissionregistration.v1',
  'flowcontrol.v1',
  'resource.v1',
  'apiextensions.v1',
  'apiregistration.v1',
  'admission.v1',
] as const;

/** The folder of a group's types, with the dot after it, e.g. io.k8s.api.apps.v1. */
export function folderOf(group: string): string {
  return packages[group] ?? `io.k8s.api.${group}.`;
}

const packages: Readonly<Record<string, string>> = {
  'apiextensions.v1': 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.',
  'apiregistration.v1': 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1.',
};

/** True for string types of apimachinery. The facts don't list these. */
export function isStringAlias(goType: string): boolean {
  return goType.startsWith('types.') || goType.startsWith('intstr');
}
