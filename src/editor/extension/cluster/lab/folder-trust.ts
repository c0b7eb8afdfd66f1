import path from 'node:path';
import * as vscode from 'vscode';
import {
  decodeText,
  type Disposable,
  DisposableStore,
  Emitter,
  encodeText,
  type Listen,
  toDisposable,
} from '../../../../base/index.ts';
import {
  type HeldFolder,
  parseTrustRecord,
  type TrustRecord,
  trustRecordFile,
  withTrusted,
} from '../../../../formats/index.ts';
import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { Disk } from '../../../../platform/index.ts';
import { createRealWorld } from '../../../../platform/real/index.ts';
import type { TrustNotice } from '../../../protocol/index.ts';
import { followResources } from '../connection/follow-session.ts';
import type { LabSession } from '../connection/session.ts';
import type { Cluster } from './cluster-lifecycle.ts';
import { ask } from '../../ui/ask.ts';
import { editorColumn } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { Texts } from '../../ui/read-only-texts.ts';

/** How often a window reads the record of a lab on hold. Another window may change it. */
const lookMs = 1000;
const listedMax = 12;

type Lab = Pick<LabSession, 'kubeconfigPath'>;

/** Says whether the window's lab waits until the user trusts the objects that untrusted folders have left there. */
export interface MissingTrust extends Disposable {
  /** Undefined: nothing waits. */
  readonly notice: TrustNotice | undefined;
  readonly onDidChange: Listen<void>;
}

/**
 * Follows the record of the running lab, and asks once about each folder. This window's own folder needs no question,
 * once VS Code trusts it.
 */
export function watchMissingTrust(cluster: Pick<Cluster, 'session' | 'onDidChange'>): MissingTrust {
  const disposables = new DisposableStore();
  const changes = disposables.add(new Emitter<void>());
  const asked = new Set<string>();
  let isHeld = false;
  let timer: NodeJS.Timeout | undefined;
  const look = async () => {
    const lab = cluster.session;
    const held = lab === undefined ? [] : await readHeldFolders(lab);
    const own = held.filter(isTrustedByWindow);
    if (lab !== undefined && own.length > 0) await trustFolders(lab, own).catch(() => undefined); // the next look tries again
    if (lab !== cluster.session || disposables.isDisposed) return;
    clearTimeout(timer);
    if (held.length > 0) timer = setTimeout(look, lookMs);

    const keys = held.filter((folder) => !own.includes(folder)).map(({ name }) => `${lab?.kubeconfigPath} ${name}`);
    if (keys.some((key) => !asked.has(key))) void vscode.commands.executeCommand('drydock.trustLab');
    for (const key of keys) asked.add(key);
    if (isHeld === keys.length > 0) return;
    isHeld = !isHeld;
    void vscode.commands.executeCommand('setContext', 'drydock.waitsForTrust', isHeld);
    changes.fire();
  };
  disposables.add(followResources(cluster, [resourceRefs.Restore], () => void look()));
  disposables.add(toDisposable(() => clearTimeout(timer)));
  return {
    get notice() {
      if (!isHeld) return undefined;
      const text = t('This lab has objects from an untrusted folder. Programs wait until you trust them.');
      return { text, button: t('Review…') };
    },
    onDidChange: changes.event,
    dispose: () => disposables.dispose(),
  };
}

/** Lists what untrusted folders have left in a lab, and offers to trust it. */
export async function offerTrust(lab: Lab, texts: Texts): Promise<void> {
  const held = await readHeldFolders(lab);
  if (held.length === 0) return void showInformation(t('Nothing in this lab waits for trust.'));

  const trust = t('Trust');
  const showAll = t('Show All');
  const objects = [...new Set(held.flatMap((folder) => folder.objects))];
  const isCut = objects.length > listedMax;
  const detail = [
    t(
      'If you trust them, their programs run on your computer. Until then, Node.js, Python, PostgreSQL, load balancers and Applications wait in the whole lab.',
    ),
    `${held.map((folder) => folder.path).join(', ')}:\n${objects.slice(0, listedMax).join(', ')}${isCut ? ', …' : ''}`,
  ].join('\n\n');
  const answer = await ask({
    message: t('Do you trust these objects from an untrusted folder?'),
    detail,
    // The question may open while the user types, so Enter must not mean trust.
    choices: [showAll, trust],
    cancel: t('Not now'),
  });
  if (answer === trust) await trustFolders(lab, held);
  if (answer !== showAll) return;
  const content = held.map((folder) => [folder.path, ...folder.objects].join('\n  ')).join('\n\n');
  await vscode.window.showTextDocument(texts.show('untrusted-objects.txt', content), {
    viewColumn: editorColumn(),
  });
}

/** The folders for whose trust a lab waits. */
export async function readHeldFolders(lab: Lab): Promise<readonly HeldFolder[]> {
  return (await readRecord(lab))?.held ?? [];
}

/** A workspace with several folders counts as one, as in VS Code's own trust. */
function isTrustedByWindow(folder: HeldFolder): boolean {
  const { isTrusted, workspaceFile, workspaceFolders } = vscode.workspace;
  return isTrusted && folder.path === (workspaceFile ?? workspaceFolders?.[0]?.uri)?.fsPath;
}

async function trustFolders(lab: Lab, folders: readonly HeldFolder[]): Promise<void> {
  const record = await readRecord(lab);
  if (record === undefined) return; // the lab was reset meanwhile
  await diskOf(lab).writeAtomic(trustRecordFile, encodeText(JSON.stringify(withTrusted(record, folders), null, 2)));
}

async function readRecord(lab: Lab): Promise<TrustRecord | undefined> {
  const bytes = await diskOf(lab)
    .read(trustRecordFile)
    .catch(() => undefined);
  return bytes && parseTrustRecord(decodeText(bytes));
}

const diskOf = ({ kubeconfigPath }: Lab): Disk => createRealWorld(path.dirname(kubeconfigPath)).disk;
