import { flag } from '../../shared/index.ts';
import { textInside } from '../../kubectl/index.ts';
import { readArchive } from '../chart/archive.ts';
import { defaultCapabilities } from '../chart/capabilities.ts';
import { fail } from '../errors.ts';
import { type Finding, lintChart } from '../lint/lint-chart.ts';
import { nodeChartHost } from '../node/chart-host.ts';
import { readFolder } from './chart-files.ts';
import { type Call, command } from './command.ts';
import { valueFlags } from './value-flags.ts';

export const lint = command({
  usage: 'PATH',
  summary: 'look for mistakes in a chart',
  count: [0, Infinity],
  flags: {
    ...valueFlags,
    'kube-version': flag.text('the version for .Capabilities.KubeVersion'),
    quiet: flag.boolean('print only warnings and errors'),
    strict: flag.boolean('fail also for a warning'),
  },
  async run(
    call,
    { 'kube-version': kubeVersion, 'skip-schema-validation': skipSchemaValidation, strict, quiet, givenValues },
  ) {
    const { print, machine } = call;
    const options = {
      host: nodeChartHost,
      release: { name: 'test-release', namespace: await call.namespace() },
      values: await givenValues(call),
      capabilities: { ...defaultCapabilities, ...(kubeVersion && { kubeVersion }) },
      skipsSchema: skipSchemaValidation,
    };
    const paths = call.args.length === 0 ? ['.'] : call.args;
    let [failures, hasPrinted] = [0, false];
    for (const path of paths) {
      const lines = await filesOf(call, path).then(
        (files) => lintChart(files, machine.files.resolve(path), options).map(lineOf),
        (error: unknown) => [`Error ${textInside(error)}`],
      );
      const serious = lines.filter((line) => !line.startsWith('[INFO]'));
      if (serious.some((line) => strict || !line.startsWith('[WARNING]'))) failures++;
      if (quiet && serious.length === 0) continue;
      await print([`==> Linting ${path}`, ...(quiet ? serious : lines), ''].join('\n'));
      hasPrinted = true;
    }
    const summary = `${paths.length} chart(s) linted, ${failures} chart(s) failed`;
    if (failures > 0) fail(summary);
    if (hasPrinted) await print(summary);
  },
});

const lineOf = ({ severity, place, message }: Finding) => `[${severity}] ${place}: ${message}`;

async function filesOf({ machine: { files } }: Pick<Call, 'machine'>, path: string) {
  if (/\.(tgz|tar\.gz)$/.test(path)) return readArchive(await files.read(path), nodeChartHost);
  const file = files.join(path, 'Chart.yaml');
  if ((await files.stat(file)) === undefined)
    fail(`unable to check Chart.yaml file in chart: stat ${file}: no such file or directory`);
  return readFolder(files, path);
}
