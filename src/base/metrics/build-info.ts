import { labelText } from './families.ts';
import { MetricsWriter } from './writer.ts';

/** A writer that has the family of every component of Kubernetes. `gitVersion` is like v1.36.0. */
export function componentWriter(gitVersion: string): MetricsWriter {
  const [major, minor] = gitVersion.slice(1).split('.');
  const labels = labelText({ git_version: gitVersion, major, minor });
  const writer = new MetricsWriter();
  writer.family('kubernetes_build_info', 'gauge', 'The version. The value is always 1.', [{ labels, value: 1 }]);
  return writer;
}
