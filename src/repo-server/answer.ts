import type { Rendered, RenderRequest } from '../api/index.ts';
import { messageOf } from '../base/index.ts';
import { type RepoServerOutput, stampOf } from '../world/real/index.ts';
import { folderOfUrl } from './location.ts';
import { render } from './render.ts';
import { type Commit, openCommit } from './repository.ts';

const problemLettersMax = 2000;

/** Reads the commit that a request names, and makes its manifests. Never rejects. */
export async function answer(request: RenderRequest): Promise<RepoServerOutput & { readonly value: Rendered }> {
  const stamps = new Map<string, string>();
  const dependOn = async (...files: readonly string[]) => {
    for (const file of files) if (!stamps.has(file)) stamps.set(file, await stampOf(file));
  };
  let commit: Commit | undefined;
  let value: Rendered;
  try {
    commit = await openCommit(folderOfUrl(request.source.repoURL), request.source.targetRevision || 'HEAD', dependOn);
    value = { revision: commit.revision, subject: commit.subject, ...(await render(commit.files, request)) };
  } catch (error) {
    const known = commit && { revision: commit.revision, subject: commit.subject };
    value = { ...known, problem: messageOf(error).slice(0, problemLettersMax) };
  }
  commit?.dispose();
  return { value, stamps: [...stamps] };
}
