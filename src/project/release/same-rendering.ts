import { jsonEqual } from '../../base/index.ts';
import {
  type ChartHost,
  manifestText,
  nodeChartHost,
  type Release,
  type ReleaseInfo,
  type Rendered,
} from '../../tools/helm/index.ts';
import { laterHost } from '../sources/chance-fields.ts';

/** The objects and hooks of a revision, as one YAML text. */
export const textOfRelease = ({ manifest = '', hooks = [] }: Release): string =>
  manifest + manifestText(hooks.map(({ path, manifest: text }) => ({ source: path, text })));

/**
 * True if a new revision differs from a stored one only by `rand*`, `genCA`, `now` or its own number. It renders the
 * stored revision twice more, and ignores the lines in which those two differ.
 */
export async function differsOnlyByChance(
  stored: Release,
  fresh: Release,
  render: (release: ReleaseInfo, host: ChartHost) => Promise<Rendered>,
): Promise<boolean> {
  if (textOfRelease(stored) === textOfRelease(fresh) || !jsonEqual(inputsOf(stored), inputsOf(fresh))) return false;
  const { name, namespace, version } = stored;
  const linesAt = async (host: ChartHost): Promise<readonly string[]> => {
    const { manifests, hooks } = await render({ name, namespace, revision: version, isUpgrade: version > 1 }, host);
    return manifestText([...manifests, ...hooks]).split('\n');
  };
  const one = await linesAt(nodeChartHost);
  const other = await linesAt(laterHost(nodeChartHost));
  const old = textOfRelease(stored).split('\n');
  return old.length === one.length && old.every((line, at) => line === one[at] || one[at] !== other[at]);
}

/** The chart and the values of a revision. Helm stores no subcharts, and the real one adds times to the files. */
function inputsOf({ config, chart: { metadata, values, templates, files } }: Release): object {
  const contents = [...(templates ?? []), ...(files ?? [])].map(({ name, data }) => [name, data]);
  return { config, metadata, values: values ?? {}, files: Object.fromEntries(contents) };
}
