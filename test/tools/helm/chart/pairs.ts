import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { encodeText } from '../../../../src/base/index.ts';
import {
  ChartError,
  defaultCapabilities,
  loadChart,
  manifestText,
  nodeChartHost,
  renderChart,
  userValues,
} from '../../../../src/tools/helm/index.ts';

/**
 * A chart with values. testdata/*.txt has them:
 *
 * - `-- path --` starts a file. A path that starts with ../ is beside the chart.
 * - `== name: flags` starts a pair. It has the files before the first pair, and its own.
 * - `=> text` is a whole pair: one template, with the files before it.
 *
 * ␍ and ␉ stand for a carriage return and a tab, and ␄ for the end of a file without a line break.
 */
export interface Pair {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly flags: readonly string[];
}

const testdata = path.join(import.meta.dirname, 'testdata');
export const recordFile = path.join(testdata, 'recorded.json.gz');
export const timeZone = 'Asia/Seoul';

export function readPairs(): Pair[] {
  const names = readdirSync(testdata).filter((name) => name.endsWith('.txt'));
  return names.sort().flatMap((file) => {
    const [start = '', ...parts] = readFileSync(path.join(testdata, file), 'utf8')
      .replaceAll('\r', '')
      .split(/^(?==[=>] )/m);
    const shared = { 'Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.2.3\n', ...filesIn(start) };
    return parts.map((part): Pair => {
      const line = part.slice(3, part.indexOf('\n'));
      if (part.startsWith('=> ')) {
        const template = `{{ define "it" }}${line}{{ end }}it: |2\n{{ include "it" . | indent 2 }}`;
        return { name: `${file}: ${line}`, files: { ...shared, 'templates/it.yaml': template }, flags: [] };
      }
      const flags = [...line.replace(/^[^:]*:?/, '').matchAll(/'([^']*)'|\S+/g)].map(
        ([word, quoted]) => quoted ?? word,
      );
      return { name: `${file}: ${line}`, files: { ...shared, ...filesIn(part) }, flags };
    });
  });
}

function filesIn(text: string): Record<string, string> {
  const sections = text.split(/^-- (?=\S+ --$)/m).slice(1);
  const contentOf = (section: string) =>
    section
      .slice(section.indexOf('\n') + 1)
      .replaceAll('␍', '\r')
      .replaceAll('␉', '\t')
      .replace(/␄\n$/, '');
  return Object.fromEntries(sections.map((section) => [section.slice(0, section.indexOf(' ')), contentOf(section)]));
}

/** The key of a pair's record. It changes with the pair, so an old record can't be taken for a new one. */
export const keyOf = ({ files, flags }: Pair): string =>
  createHash('sha256')
    .update(JSON.stringify([files, flags]))
    .digest('hex')
    .slice(0, 10);

/** Only `helm install` shows notes, and it does not have all flags of `helm template`. */
export const showsNotes = (flags: readonly string[]): boolean =>
  !flags.some((flag) => /^(-a|--kube-version|--is-upgrade)$/.test(flag));

export const readRecords = (): Record<string, string> => JSON.parse(gunzipSync(readFileSync(recordFile)).toString());

/** What `helm template web --include-crds` prints, and the notes after it. Or the error. */
export function renderPair({ files, flags }: Pair): string {
  const host = { ...nodeChartHost, timeZone: () => timeZone };
  const given = (flag: string) => flags.filter((_, at) => flags[at - 1] === flag);
  const readFile = (name: string) => files[`../${name}`] as string;
  try {
    const values = userValues({
      files: given('-f').map((name) => ({ name, text: readFile(name) })),
      set: given('--set'),
      setString: given('--set-string'),
      setJson: given('--set-json'),
      setLiteral: given('--set-literal'),
      setFile: given('--set-file'),
      readFile,
    });
    const own = Object.entries(files).filter(([name]) => !name.startsWith('../'));
    const chart = loadChart(new Map(own.map(([name, text]) => [name, encodeText(text)])), host);
    const { crds, manifests, hooks, notes } = renderChart(chart, {
      host,
      values,
      release: { name: 'web', namespace: given('-n')[0] ?? 'default', isUpgrade: flags.includes('--is-upgrade') },
      capabilities: {
        kubeVersion: given('--kube-version')[0] ?? defaultCapabilities.kubeVersion,
        apiVersions: [...defaultCapabilities.apiVersions, ...given('-a')],
      },
      skipsSchema: flags.includes('--skip-schema-validation'),
    });
    return `${manifestText([...crds, ...manifests]).trim()}\n${manifestText(hooks)}${showsNotes(flags) ? notes : ''}`;
  } catch (error) {
    if (error instanceof ChartError) return `Error: ${error.message}`.trimEnd();
    throw error;
  }
}
