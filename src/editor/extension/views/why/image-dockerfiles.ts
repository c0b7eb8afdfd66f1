import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import { type ImageDockerfile, type Reason, withDockerfile } from '../../../../why/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';

/** Knows the Dockerfiles of the images that the lab's pods lack. */
export interface ImageDockerfiles extends Disposable {
  /** The reason with its Dockerfile, if that is known. Otherwise it starts the search. */
  add(reason: Reason, lab: ClusterSession, isLesson: boolean): Reason;
}

/** The oldest result is forgotten first. */
const resultsMax = 200;

/** onChange is called when `add` may have another answer. */
export function createImageDockerfiles(
  language: Pick<LanguageService, 'renderSource'>,
  onChange: () => void,
): ImageDockerfiles {
  const disposables = new DisposableStore();
  const results = new Map<string, { dockerfile?: ImageDockerfile | undefined }>();
  let watcher: vscode.FileSystemWatcher | undefined;

  const forget = (): void => {
    results.clear();
    onChange();
  };
  const search = async (key: string, reason: Reason, lab: ClusterSession): Promise<void> => {
    const result: { dockerfile?: ImageDockerfile | undefined } = {};
    results.set(key, result);
    if (results.size > resultsMax) results.delete(results.keys().next().value ?? '');
    if (watcher === undefined) {
      watcher = disposables.add(vscode.workspace.createFileSystemWatcher('**/*{ockerfile,ontainerfile}*', false, true));
      disposables.add(watcher.onDidCreate(forget));
      disposables.add(watcher.onDidDelete(forget));
    }
    const { searchDockerfile } = await import('./search-dockerfile.ts');
    result.dockerfile = await searchDockerfile(language, lab, reason);
    if (result.dockerfile !== undefined && !disposables.isDisposed) onChange();
  };
  return {
    add(reason, lab, isLesson) {
      const { missingImage, object, writtenAs = object } = reason;
      if (missingImage === undefined) return reason;
      const key = JSON.stringify([writtenAs.uid, missingImage]);
      // Without its Dockerfile, the reason is still true.
      if (!results.has(key)) void search(key, reason, lab).catch(() => undefined);
      const dockerfile = results.get(key)?.dockerfile;
      return dockerfile === undefined ? reason : withDockerfile(reason, dockerfile, isLesson);
    },
    dispose: () => disposables.dispose(),
  };
}
