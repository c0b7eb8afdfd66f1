import * as vscode from 'vscode';
import type { ChartSource, ProjectSource } from '../../../../formats/messages/index.ts';
import { askText } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';
import { sourceKey, type Target } from './decide-target.ts';
import { describeTarget, shownPath } from './target-names.ts';
import { targetName } from '../../../language/index.ts';

interface Item extends vscode.QuickPickItem {
  /** Gives undefined if the user cancels. */
  readonly pick?: () => Promise<ProjectSource | undefined>;
}

/** Helm: pkg/chart/v2/util, ValidateReleaseName. */
const releaseName = /^(?=.{1,53}$)[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const namespaceName = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

/** Asks for the target of a file or folder, or for a change of its chart's settings. Undefined if the user cancels. */
export async function pickTarget(
  name: string,
  target: Exclude<Target, { type: 'plain' }>,
): Promise<ProjectSource | undefined> {
  const current = target.type === 'decided' ? target.source : undefined;
  const items = target.choices.map((source): Item => {
    const isCurrent = current !== undefined && sourceKey(source) === sourceKey(current);
    return {
      label: targetName(source),
      ...(isCurrent && { description: t('current target') }),
      detail: describeTarget(source),
      pick: async () => source,
    };
  });
  const isOneChart = new Set(target.choices.map(({ folder }) => folder)).size === 1;
  const changed = current ?? (isOneChart ? target.choices[0] : undefined);
  const separator: Item = { label: '', kind: vscode.QuickPickItemKind.Separator };
  const picked = await vscode.window.showQuickPick(
    [...items, ...(changed?.type === 'chart' ? [separator, ...settingsOf(changed, target.choices)] : [])],
    {
      title: t('Which target is {0} for?', name),
      placeHolder: t('Drydock remembers your answer for this folder and cluster.'),
      matchOnDetail: true,
      ignoreFocusOut: true,
    },
  );
  return picked?.pick?.();
}

/** Asks for a change of a source's namespace, or of a chart's release name or values. Undefined if the user cancels. */
export async function pickSettings(
  source: ProjectSource,
  choices: readonly ProjectSource[],
): Promise<ProjectSource | undefined> {
  if (source.type !== 'chart') return askNamespace(t('Namespace for objects that name none'), source);
  const options = { title: describeTarget(source), ignoreFocusOut: true };
  return (await vscode.window.showQuickPick(settingsOf(source, choices), options))?.pick?.();
}

/** The supplied values of one release must not go to another one. */
function settingsOf({ values: _, ...chart }: ChartSource, choices: readonly ProjectSource[]): readonly Item[] {
  return [
    {
      label: t('Change the Release Name…'),
      description: chart.release,
      async pick() {
        const release = await askName(t('Name of the release'), chart.release, releaseName, 53);
        return release === undefined ? undefined : { ...chart, release };
      },
    },
    {
      label: t('Change the Namespace…'),
      description: chart.namespace ?? t('that of the context'),
      pick: () => askNamespace(t('Namespace of the release'), chart),
    },
    {
      label: t('Change the Values Files…'),
      description: chart.valuesFiles.map(shownPath).join(', '),
      async pick() {
        const valuesFiles = await pickValuesFiles(chart, choices);
        return valuesFiles && { ...chart, valuesFiles };
      },
    },
  ];
}

async function askNamespace(title: string, source: ProjectSource): Promise<ProjectSource | undefined> {
  const namespace = await askName(title, source.namespace ?? '', namespaceName, 63);
  return namespace === undefined ? undefined : { ...source, namespace };
}

function askName(title: string, value: string, pattern: RegExp, lengthMax: number): Promise<string | undefined> {
  const rule = t('Use at most {0} lowercase letters, digits and hyphens, with no hyphen at either end.', lengthMax);
  return askText({ title, value, validateInput: (text) => (pattern.test(text) ? undefined : rule) });
}

/** The files that the chart has keep their order, and new ones follow. */
async function pickValuesFiles(
  chart: ChartSource,
  choices: readonly ProjectSource[],
): Promise<readonly string[] | undefined> {
  const known = [chart, ...choices].flatMap((each) =>
    each.type === 'chart' && each.folder === chart.folder ? each.valuesFiles : [],
  );
  const items = [...new Set(known)].map((file) => ({
    label: shownPath(file),
    picked: chart.valuesFiles.includes(file),
    file,
  }));
  const other = { label: t('Another File…'), file: undefined };
  const picked = await vscode.window.showQuickPick([...items, other], {
    title: t('Values files'),
    placeHolder: t('The chart’s own values.yaml always counts. Of these files, the last one wins.'),
    canPickMany: true,
  });
  if (picked === undefined) return undefined;
  const files = items.filter((item) => picked.includes(item)).map(({ file }) => file);
  if (!picked.includes(other)) return files;
  const more = await vscode.window.showOpenDialog({
    defaultUri: fileUri(chart.folder),
    filters: { YAML: ['yaml', 'yml', 'json'] },
  });
  return more && [...new Set([...files, ...more.map(({ fsPath }) => fsPath)])];
}
