import * as vscode from 'vscode';
import type { ObjectRef, PersistentVolumeClaim } from '../../../../kubernetes/api/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import type { Texts } from '../../ui/read-only-texts.ts';
import { tell, withProgress } from '../../ui/short-notices.ts';
import { openClaimReader, shownBytesMax } from './claim-reader.ts';
import { createPodRunner } from '../../cluster/connection/run-command.ts';

/** Lets the user choose a file of a claim, and shows it read-only. */
export async function showClaimFiles(session: ClusterSession, ref: ObjectRef, texts: Texts): Promise<void> {
  const claim = (await session.get(ref)) as PersistentVolumeClaim;
  if (claim.status?.phase !== 'Bound') return tell(t('The claim {0} is not bound to a volume.', ref.name));
  const tools = { client: session.client, clock: session.clock, runInPod: createPodRunner(session) };
  const reader = await withProgress(t('Starting a pod that reads {0}…', ref.name), () => openClaimReader(claim, tools));
  if (reader === undefined)
    return tell(t('The pod that reads {0} did not start. The events of the namespace say why.', ref.name));
  try {
    const paths = await reader.list();
    if (paths.length === 0) return tell(t('The claim {0} has no files.', ref.name));
    const path = await vscode.window.showQuickPick(paths, { title: t('Files in the claim {0}', ref.name) });
    if (path === undefined) return;
    const content = await reader.read(path);
    if (content.includes('\0'))
      return tell(t('{0} is not a text file. kubectl cp can copy it to your computer.', path));
    const isCut = Buffer.byteLength(content) >= shownBytesMax;
    const text = isCut
      ? `${content}\n\n${t('The file is longer. kubectl cp can copy all of it to your computer.')}\n`
      : content;
    const uri = texts.show(`${ref.name}${path}`.replaceAll('/', '\u2215'), text, session);
    await vscode.window.showTextDocument(uri, { preview: true, viewColumn: editorColumn() });
  } finally {
    await reader.close();
  }
}
