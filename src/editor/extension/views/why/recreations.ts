import * as vscode from 'vscode';
import { decodeText, encodeText } from '../../../../base/index.ts';
import { type Disk, sha256 } from '../../../../platform/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { placeOf } from '../../cluster/other-cluster/confirm.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation, showWarning } from '../../ui/notifications.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import { finishRecreation, recreate, type Recreation, StillDeleting } from '../../../../project/apply/send/index.ts';
import { showDocument } from '../../ui/editor-column.ts';

interface Surroundings extends Pick<Reporter, 'complain'> {
  readonly chosen: Pick<ChosenCluster, 'session'>;
  readonly language: Pick<LanguageService, 'stringify'>;
}

/** Recreates objects. Each has a copy on disk while it is missing, so no refusal, outage or closed window loses it. */
export class Recreations {
  private readonly disk: Disk;
  private readonly around: Surroundings;
  /** The files whose recreation runs, or is offered, in this window. */
  private readonly busyFiles = new Set<string>();

  constructor(disk: Disk, around: Surroundings) {
    this.disk = disk;
    this.around = around;
  }

  /** Resolves when the replacement exists, however long that takes. */
  async run(session: ClusterSession, recreation: Recreation): Promise<void> {
    const file = `${folderOf(session)}/${fileNameOf(recreation.uid)}.json`;
    const save = (): Promise<void> => this.disk.writeAtomic(file, encodeText(JSON.stringify(recreation)));
    await this.follow(file, recreation, recreate(session, recreation, save));
  }

  /** Offers to finish what was interrupted in the chosen cluster. Resolves after the answers, and never rejects. */
  async offerUnfinished(): Promise<void> {
    const {
      chosen: { session },
      complain,
    } = this.around;
    if (session === undefined) return;
    const folder = folderOf(session);
    const names = (await this.disk.list(folder).catch(complain)) ?? [];
    const files = names.filter((name) => name.endsWith('.json')).map((name) => `${folder}/${name}`);
    await Promise.all(files.map((file) => this.offer(session, file).catch(complain)));
  }

  private async follow(file: string, { ref }: Recreation, work: Promise<void>): Promise<void> {
    this.busyFiles.add(file);
    try {
      await work.catch((error: unknown) => {
        if (!(error instanceof StillDeleting)) throw error;
        void showInformation(
          t('{0} is still being deleted. It will be created again when it is gone.', `${ref.kind} ${ref.name}`),
        );
        return error.done;
      });
      await this.disk.remove(file);
    } finally {
      this.busyFiles.delete(file);
      void this.offerUnfinished();
    }
  }

  private async offer(session: ClusterSession, file: string): Promise<void> {
    if (this.busyFiles.has(file)) return;
    this.busyFiles.add(file);
    const recreation = await this.askToFinish(session, file).finally(() => this.busyFiles.delete(file));
    if (recreation === undefined) return;
    // The cluster may have been restarted while the notification waited.
    const { session: latest = session } = this.around.chosen;
    const { ref } = recreation;
    const action = { message: t('Create {0}?', `${ref.kind} ${ref.name}`), yes: t('Create'), ...placeOf(ref) };
    await (folderOf(latest) === folderOf(session) ? latest : session).asOneAction(action, (allowed) =>
      this.follow(file, recreation, finishRecreation(allowed, recreation)),
    );
  }

  /** Resolves with the recreation if the object is missing, and the user wants it back. */
  private async askToFinish(session: ClusterSession, file: string): Promise<Recreation | undefined> {
    const bytes = await this.disk.read(file);
    if (bytes === undefined) return undefined;
    const recreation = JSON.parse(decodeText(bytes)) as Recreation;
    const { ref, replacement } = recreation;
    const live = await session.get(ref).catch(() => undefined); // in doubt, the copy stays
    if (live !== undefined && live.metadata.deletionTimestamp === undefined) return void (await this.disk.remove(file));
    const [create, open, discard] = [t('Create'), t('Open YAML'), t('Discard')];
    const message = t(
      'Drydock has deleted {0}, and has not created it again. It has a copy.',
      `${ref.kind} ${ref.name}`,
    );
    const choice = await showWarning(message, create, open, discard);
    if (choice === discard) await this.disk.remove(file);
    if (choice === open) {
      const content = await this.around.language.stringify(replacement);
      await showDocument(await vscode.workspace.openTextDocument({ language: 'yaml', content }));
    }
    return choice === create ? recreation : undefined;
  }
}

/** One for each cluster. A lab's port can change, so it is known by its kubeconfig. */
function folderOf(session: ClusterSession): string {
  return fileNameOf('kubeconfigPath' in session ? String(session.kubeconfigPath) : session.credentials.server);
}

const fileNameOf = (text: string): string => sha256(encodeText(text)).slice(0, 16);
