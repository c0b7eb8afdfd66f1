import { execFile } from 'node:child_process';
import path from 'node:path';
import * as vscode from 'vscode';
import type { ManifestsSource } from '../../../../formats/messages/index.ts';
import { refKey } from '../../../../kubernetes/api/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { childEnvironment } from '../../runtime/cluster-process.ts';
import { refOfFile } from '../../editing/documents/manifest-ref.ts';
import type { ManifestInFile } from '../../editing/manifests/manifest-in-file.ts';
import { readManifests } from '../../editing/manifests/read-manifests.ts';
import { readNetworkVariables } from '../../settings.ts';
import { t } from '../../ui/l10n.ts';
import { withCancellableProgress } from '../../ui/short-notices.ts';
import { mainFileOf } from './find-project.ts';
import type { Source } from './find-source.ts';
import type { RealClusterTools } from './real-cluster-tools.ts';
import { fileUri } from '../../ui/local-files.ts';

/** The objects of a source. */
export interface Contents {
  readonly manifests: readonly ManifestInFile[];
  /** For the user: each file that is not applied whole, with the reason. */
  readonly leftOut: readonly string[];
}

type Tools = Pick<RealClusterTools, 'context' | 'charts' | 'language' | 'texts'>;

const renderedBytesMax = 50 * 1024 * 1024;

/** Reads a project's manifests, or renders them with the built-in kustomize or Helm. Changes nothing. */
export async function readProject(tools: Tools, source: Source, session: ClusterSession): Promise<Contents> {
  const { project } = source;
  if (project === undefined) return { manifests: source.manifests, leftOut: [] };
  if (project.type === 'manifests') return readFolder(tools, source, project, session);

  if (project.type === 'chart') {
    const manifests = await tools.charts.renderSavedChart(session, { ...project, namespace: source.namespace });
    if (manifests === undefined) throw new vscode.CancellationError();
    return { manifests, leftOut: [] };
  }

  const text = await buildKustomization(tools, mainFileOf(source.workspace, project));
  const uri = tools.texts.show(`${path.basename(project.folder)}.rendered.yaml`, text);
  const { manifests } = await tools.language.manifests(text, uri);
  return { manifests: manifests.map((manifest) => ({ uri, text, manifest })), leftOut: [] };
}

/** Of two manifests of one object, that nearer to the user's file counts, and then that with the shorter path. */
async function readFolder(
  { language }: Tools,
  source: Source,
  project: ManifestsSource,
  session: ClusterSession,
): Promise<Contents> {
  const start = source.manifests[0]?.uri.fsPath;
  const distance = (file: string) => path.relative(start ?? project.folder, file).split(path.sep).length;
  const files = project.files.toSorted((a, b) => distance(a) - distance(b) || a.length - b.length);
  const owners = new Map<string, string>();
  const manifests: ManifestInFile[] = [];
  const leftOut = new Set<string>();
  for (const uri of files.map((file) => fileUri(file))) {
    const name = vscode.workspace.asRelativePath(uri);
    const found = await readManifests(language, uri);
    for (const { reason } of found.skipped) leftOut.add(`${name}: ${reason}`);
    for (const each of found.manifests) {
      const ref = refOfFile(each, session);
      const owner = (ref.name && owners.get(refKey(ref))) || name;
      if (each.manifest.body === undefined)
        leftOut.add(`${name}: ${each.manifest.problem ?? t('The YAML does not parse.')}`);
      else if (owner !== name) leftOut.add(`${name}: ${t('{0} has {1} too.', owner, `${ref.kind} ${ref.name}`)}`);
      else {
        owners.set(refKey(ref), name);
        manifests.push(each);
      }
    }
  }
  return { manifests: manifests.sort((a, b) => a.uri.path.localeCompare(b.uri.path, 'en')), leftOut: [...leftOut] };
}

/**
 * Rejects if the user cancels, since a remote base may take long. A project for a real cluster may be larger and slower
 * than the language server allows, so this is a process of its own.
 */
function buildKustomization({ context }: Tools, mainFile: string): Promise<string> {
  const args = ['--', path.join(context.extensionPath, 'dist', 'kubectl.js'), 'kustomize', '.'];
  const inherited = Object.entries(childEnvironment()).filter(
    ([name]) => !/^DRYDOCK_(?!DOWNLOADS|GIT_HOSTS)/.test(name),
  );
  const env = { ...Object.fromEntries(inherited), ...readNetworkVariables() };
  const options = { cwd: path.dirname(mainFile), env, maxBuffer: renderedBytesMax, windowsHide: true };
  const name = vscode.workspace.asRelativePath(fileUri(mainFile));
  return withCancellableProgress(
    t('Rendering {0}', name),
    (_, token) =>
      new Promise((resolve, reject) => {
        const child = execFile(process.execPath, args, options, (error, output, errors) =>
          error === null ? resolve(output) : reject(new Error(`${name}: ${errors.trim() || error.message}`)),
        );
        token.onCancellationRequested(() => {
          child.kill('SIGKILL');
          reject(new vscode.CancellationError());
        });
      }),
  );
}
