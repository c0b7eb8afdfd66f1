import path from 'node:path';
import * as vscode from 'vscode';
import { addTo } from '../../../../base/index.ts';
import {
  type AppliedFile,
  appliedFilesPath,
  type AppliedSource,
  appliedSourcesPath,
  lessonFileOfSolution,
  limitAppliedFiles,
  parseAppliedSources,
  type ProjectSource,
} from '../../../../formats/messages/index.ts';
import { recordOf } from '../../../../tools/kubectl/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { fileUri, isLocalFile } from '../../ui/local-files.ts';
import type { ApplyOutcome } from './apply-outcomes.ts';
import { refOfFile, usualNamespace } from '../documents/manifest-ref.ts';
import type { ManifestInFile } from './manifest-in-file.ts';

/**
 * Sends the files of an apply to the lab, for its report and for the sources of its objects. `outcomes` are those of the
 * first manifests. Never rejects.
 */
export async function recordAppliedFiles(
  session: ClusterSession,
  manifests: readonly ManifestInFile[],
  outcomes: readonly ApplyOutcome[],
): Promise<void> {
  if (session.other !== undefined || outcomes.length === 0) return;
  const byFile = new Map<string, (ManifestInFile & { readonly error: string; readonly stamp: string | undefined })[]>();
  for (const [index, manifest] of manifests.slice(0, outcomes.length).entries())
    addTo(byFile, manifest.uri.toString(), {
      ...manifest,
      error: errorOf(outcomes[index]),
      stamp: stampOf(outcomes[index]),
    });

  try {
    const files: AppliedFile[] = [];
    for (const tried of byFile.values()) {
      const [{ uri, text, source }] = tried as [(typeof tried)[number]];
      const usual = usualNamespace({ uri, source }, session);
      const objects = tried.flatMap((each) => {
        const ref = refOfFile(each, session);
        return ref.kind === ''
          ? []
          : { ...recordOf(ref, each.stamp), ...(each.error !== '' && { isRefused: true as const }) };
      });
      files.push({
        id: source?.folder ?? uri.fsPath,
        name: source === undefined ? path.posix.basename(uri.path) : path.basename(source.folder),
        text,
        namespace: usual,
        objects,
        error: tried.flatMap(({ error }) => error || []).join('\n'),
        appliedAtMs: Math.floor(session.clock.nowMs()),
        isSolution: await isInSolutions(source === undefined ? uri : fileUri(path.join(source.folder, 'any'))),
        source: source === undefined ? plainSource(uri, usual) : { ...source, namespace: usual },
      });
    }
    await session.transport.post(appliedFilesPath, limitAppliedFiles(files));
  } catch {
    // the lab is stopped
  }
}

/** The sources of the lab's objects, whoever has applied them. Empty for another cluster. Never rejects. */
export async function readAppliedSources(session: ClusterSession): Promise<readonly AppliedSource[]> {
  if (session.other !== undefined) return [];
  try {
    return parseAppliedSources(await session.transport.get(appliedSourcesPath));
  } catch {
    return []; // the lab is stopped
  }
}

function plainSource(uri: vscode.Uri, namespace: string): ProjectSource | undefined {
  const file = uri.fsPath;
  return isLocalFile(uri) ? { type: 'manifests', folder: path.dirname(file), files: [file], namespace } : undefined;
}

const stampOf = (outcome: ApplyOutcome | undefined): string | undefined =>
  outcome?.result === 'failed' ? undefined : outcome?.stamp;

function errorOf(outcome: ApplyOutcome | undefined): string {
  return outcome?.result === 'failed' ? `${outcome.name}: ${outcome.message ?? 'failed'}` : '';
}

/** True for a file of a lesson's solution. */
export async function isInSolutions(uri: vscode.Uri): Promise<boolean> {
  const lesson = lessonFileOfSolution(uri.path);
  if (lesson === undefined) return false;
  return vscode.workspace.fs.stat(uri.with({ path: lesson })).then(
    () => true,
    () => false,
  );
}
