/** Answers the questions of *Why?* about a source, in the tools' thread. */
import {
  type JudgedInput,
  judgeInputs,
  listProjectFiles,
  type LiveOrigin,
  loadProveFix,
  originOfLiveField,
  type ProvenFix,
  renderSource,
  sourcesOfFile,
} from '../../../../project/index.ts';
import type { FixParams, InputsParams, LiveOriginParams } from '../../project-requests.ts';
import { openEditedDisk } from './edited-disk.ts';
import { namesAsOpened } from './run-project-job.ts';

export type WhyJob =
  | (LiveOriginParams & { readonly tool: 'liveOrigin' })
  | (InputsParams & { readonly tool: 'inputs' })
  | (FixParams & { readonly tool: 'fix' });

export interface WhyResult {
  readonly liveOrigin?: LiveOrigin | undefined;
  readonly judged?: readonly JudgedInput[];
  readonly fix?: ProvenFix | undefined;
}

/** Reads all files anew, because a line or an edit must fit them as they are now. */
export async function runWhyJob(job: WhyJob, texts: ReadonlyMap<string, string>): Promise<WhyResult> {
  const { folder } = job.source;
  const { files } = await openEditedDisk(folder, texts);
  const asOpened = async <T extends { readonly file: string }>(place: T): Promise<T> => ({
    ...place,
    file: (await namesAsOpened(files, folder, [place.file])).get(place.file) ?? place.file,
  });

  if (job.tool === 'liveOrigin') {
    const rendering = await renderSource({ files }, job.source);
    const found = 'failure' in rendering ? undefined : originOfLiveField(await rendering.trace(), job.field);
    if (found === undefined) return {};
    const [first, ...others] = found.places;
    return { liveOrigin: { ...found, places: [await asOpened(first), ...(await Promise.all(others.map(asOpened)))] } };
  }

  if (job.tool === 'inputs') {
    const rendering = await renderSource({ files }, job.source);
    const judged =
      'failure' in rendering ? [] : await judgeInputs(files, job.source, await rendering.trace(), job.problems);
    const moved = async ({ note, explains }: JudgedInput) => ({
      note: { ...note, place: await asOpened(note.place) },
      explains,
    });
    return { judged: await Promise.all(judged.map(moved)) };
  }

  const { proveFix } = await loadProveFix();
  const { changeFields } = await import('../../fixes/change-fields.ts');
  const usersOf = async (file: string) => {
    const listed = await listProjectFiles(files, job.root, { skipsManifests: true });
    return sourcesOfFile(listed, (await asOpened({ file })).file);
  };
  const fix = await proveFix({ files, changeFields, usersOf }, job);
  return { fix: fix && { ...fix, edits: await Promise.all(fix.edits.map(asOpened)) } };
}
