import type { Rendered, RenderRequest } from '../../kubernetes/api/index.ts';
import { messageOf } from '../../base/index.ts';
import { stampOf, type Stamps } from '../../platform/real/index.ts';
import { folderOfUrl } from './repo-url.ts';
import { render } from './render.ts';
import { openCommit } from './repository.ts';

const problemLettersMax = 2000;

/** Reads the commit that a request names, tells on which files that depends, and makes its manifests. Never rejects. */
export async function answer(request: RenderRequest, tell?: (stamps: Stamps) => unknown): Promise<Rendered> {
  const { repoURL, targetRevision } = request.source;
  const stamps = new Map<string, string>();
  const dependOn = async (...files: readonly string[]) => {
    for (const file of files) if (!stamps.has(file)) stamps.set(file, await stampOf(file));
  };
  const open = async () => openCommit(folderOfUrl(repoURL), targetRevision || 'HEAD', dependOn);
  const commit = await open().catch(problemOf);
  await tell?.([...stamps]);
  if ('problem' in commit) return commit;
  const made = await render(commit.files, request).catch(problemOf);
  commit.dispose();
  return { revision: commit.revision, subject: commit.subject, ...made };
}

const problemOf = (error: unknown) => ({ problem: messageOf(error).slice(0, problemLettersMax) });
