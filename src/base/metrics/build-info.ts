import { tableText } from './table.ts';

/** The family that each component of Kubernetes has. `gitVersion` is like v1.36.0. */
export function buildInfoText({ gitVersion }: { readonly gitVersion: string }): string {
  const [major, minor] = gitVersion.slice(1).split('.');
  const labels = { git_version: gitVersion, major, minor };
  return tableText({ kubernetes_build_info: ['The version. The value is always 1.', () => [[labels, 1]]] }, [0]);
}
