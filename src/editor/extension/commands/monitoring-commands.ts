import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import * as vscode from 'vscode';
import type { Commands } from '../command-ids.ts';
import type { LabSession } from '../cluster/connection/session.ts';
import type { Parts } from '../parts.ts';
import { editorColumn } from '../ui/editor-column.ts';
import { t } from '../ui/l10n.ts';
import {
  federateLines,
  grafanaLines,
  grantAccess,
  type OutsideProgram,
  prometheusLines,
  tokenDays,
} from '../views/monitoring/outside-monitoring.ts';

/** The commands for dashboards, and for a real Prometheus or Grafana. */
export function monitoringCommands(parts: Parts) {
  return {
    'drydock.openDashboard': async ([argument]) => {
      const file = argument instanceof vscode.Uri ? argument : dashboardInEditor();
      await parts.dashboards.show(file);
      await parts.withSession(async () => undefined);
    },
    'drydock.connectMonitoring': () =>
      parts.withLab(async (session) => {
        const program = await pickProgram();
        if (program === undefined) return;
        const name = program === 'prometheus' ? 'prometheus.yml' : 'drydock.yaml';
        const lines = await linesFor(program, session, parts.context);
        await vscode.window.showTextDocument(parts.texts.show(name, lines), {
          preview: false,
          viewColumn: editorColumn(),
        });
      }),
  } satisfies Partial<Commands>;
}

function dashboardInEditor(): vscode.Uri | undefined {
  const document = vscode.window.activeTextEditor?.document;
  return document?.languageId === 'json' && /"gridPos"|"span"/.test(document.getText()) ? document.uri : undefined;
}

async function pickProgram(): Promise<OutsideProgram | undefined> {
  const choices = [
    { program: 'prometheus', label: 'Prometheus', detail: t('It scrapes the lab’s metrics itself.') },
    { program: 'grafana', label: 'Grafana', detail: t('It charts the data of the lab’s Prometheus.') },
  ] as const;
  return (await vscode.window.showQuickPick(choices, { placeHolder: t('Which program runs on your computer?') }))
    ?.program;
}

/** The program's file, with comments that say where it belongs. */
async function linesFor(
  program: OutsideProgram,
  session: LabSession,
  { extensionPath, globalStorageUri }: vscode.ExtensionContext,
): Promise<string> {
  const media = path.join(extensionPath, 'media', 'monitoring');
  const access = await grantAccess(session, program, await readFile(path.join(media, 'outside.yaml'), 'utf8'));
  const { certificateAuthority = '' } = session.credentials;
  const withComments = (lines: string, ...comments: readonly string[]) =>
    [
      ...comments,
      t('The program has to run on this computer itself, not in a container.'),
      t('Keep the token private. It cannot change objects, and expires after {0} days.', tokenDays),
      t('To revoke it now: {0}', `kubectl delete serviceaccount outside-${program} -n monitoring`),
    ].reduceRight((rest, comment) => `# ${comment}\n${rest}`, lines);
  if (program === 'grafana')
    return withComments(
      grafanaLines(access, certificateAuthority),
      t(
        'Save this as {0} in the folder of Grafana, and start Grafana again.',
        'conf/provisioning/datasources/drydock.yaml',
      ),
      t('The lab needs its Prometheus: “Open Dashboard” installs it.'),
      t('You can import these dashboards: {0}', path.join(media, 'dashboards')),
    );
  const caFile = path.join(globalStorageUri.fsPath, 'lab-ca.crt');
  await mkdir(path.dirname(caFile), { recursive: true });
  await writeFile(caFile, certificateAuthority);
  const federate = `# ${t('The lab needs its Prometheus: “Open Dashboard” installs it.')}\n${federateLines(access, caFile)}`;
  return withComments(
    `${prometheusLines(access, caFile)}\n${federate.replace(/^(?=.)/gm, '# ')}`,
    t(
      'Save this as a file, and run: {0}',
      'prometheus --config.file=prometheus.yml --web.listen-address=127.0.0.1:9090',
    ),
    t(
      'The packages of Debian and Ubuntu cannot find pods. With them, use only the lines at the end, without their first #.',
    ),
  );
}
