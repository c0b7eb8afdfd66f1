import { compileRegex } from '../../base/index.ts';
import { readDockerignore } from '../../formats/index.ts';
import type { Files } from '../../tools/shared/index.ts';
import { foldersUpToRoot } from '../find/find-sources.ts';
import type { ProjectFile, ProjectFiles } from '../files/project-files.ts';

/** The first source of a line such as `COPY --chown=app src/ /app`, unless it has a variable or is in another stage. */
const copiedPath = /^[ \t]*(?:COPY|ADD)\s+(?:--(?!from)\S+\s+)*(?:\[\s*"([^"$:]+)"|(?!-)([\p{L}\w./*?-]+)\s)/gimu;
const wildcard = /[*?]/;

/**
 * The folder around a Dockerfile that has most of what it copies, since docker/Dockerfile is often built from above. Of
 * equal ones it takes the nearest. So one mistyped name fails at its own line.
 */
export async function guessContext(
  files: Files,
  project: ProjectFiles,
  { folder, text }: Pick<ProjectFile, 'folder' | 'text'>,
): Promise<string> {
  const lines = text.replace(/\\[ \t\r]*\n/g, '').matchAll(copiedPath);
  const copied = Array.from(lines, ([, quoted, plain = '']) => quoted ?? plain).filter((each) => /[^./]/.test(each));
  let best = { context: folder, score: 0 };
  for (const context of foldersUpToRoot(project, folder)) {
    let score = 0;
    let isComplete = true;
    for (const source of copied) {
      if (await hasSource(files, context, source)) score++;
      else isComplete &&= wildcard.test(source); // a pattern such as yarn.lock* may match nothing
    }
    if (isComplete && score > 0) return context;
    if (score > best.score) best = { context, score };
  }
  return best.context;
}

/** Expands wildcards only in the last part of a path. */
async function hasSource(files: Files, context: string, source: string): Promise<boolean> {
  const place = files.join(context, source);
  if (!wildcard.test(source)) return (await files.stat(place)) !== undefined;
  try {
    const pattern = readDockerignore(source.split('/').findLast(Boolean) ?? '', compileRegex);
    return (await files.list(files.resolve(place, '..'))).some(pattern.isIgnored);
  } catch {
    return false; // the build reports a missing folder or a wrong pattern
  }
}
