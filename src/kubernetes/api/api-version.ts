/** A version of an API group; the core group's name is ''. Kubernetes: schema.GroupVersion. */
export interface GroupVersion {
  readonly group: string;
  readonly version: string;
}

/** Joins group and version: 'apps/v1', or 'v1' for the core group. */
export function apiVersionOf({ group, version }: GroupVersion): string {
  return group === '' ? version : `${group}/${version}`;
}

/** Splits 'apps/v1' at the first slash. Any text after a second slash stays in the version. */
export function splitApiVersion(apiVersion: string): GroupVersion {
  const slash = apiVersion.indexOf('/');
  return { group: apiVersion.slice(0, Math.max(slash, 0)), version: apiVersion.slice(slash + 1) };
}

/** Like splitApiVersion, but returns undefined if there are several slashes. Kubernetes: schema.ParseGroupVersion. */
export function parseApiVersion(apiVersion: string): GroupVersion | undefined {
  if (apiVersion === '/') return { group: '', version: '' };
  return apiVersion.indexOf('/') === apiVersion.lastIndexOf('/') ? splitApiVersion(apiVersion) : undefined;
}

/** Formats 'apps/v1, Kind=Deployment' or '/v1, Kind=Pod'. Kubernetes: schema.GroupVersionKind.String. */
export function kindText(apiVersion = '', kind = ''): string {
  return `${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${kind}`;
}

/** The URL path of a version: '/apis/apps/v1', or '/api/v1' for the core group. */
export function apiPathOf({ group, version }: GroupVersion): string {
  return group === '' ? `/api/${version}` : `/apis/${group}/${version}`;
}

/** Sorts versions: v2, v1, v1beta2, v1beta1, v1alpha1. Kubernetes: version, CompareKubeAwareVersionStrings. */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [a, b].map((version) => /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version));
  if (!left && !right) return a < b ? -1 : a > b ? 1 : 0;
  if (!left || !right) return left ? -1 : 1;
  const stability = (stage: string | undefined): number => (stage === undefined ? 2 : stage === 'beta' ? 1 : 0);
  return (
    stability(right[2]) - stability(left[2]) ||
    Number(right[1]) - Number(left[1]) ||
    Number(right[3] ?? 0) - Number(left[3] ?? 0)
  );
}
