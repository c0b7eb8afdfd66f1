import { homedir } from 'node:os';
import path from 'node:path';
import { messageOf } from '../../../../base/index.ts';
import type { FileTool } from '../../../../formats/index.ts';
import { checkComposeFile } from '../../../../tools/docker/index.ts';
import { renderSource } from '../../../../project/index.ts';
import type { FileFailure } from '../../../../tools/shared/index.ts';
import { openEditedDisk } from './edited-disk.ts';
import { type ProjectJob, type ProjectResult, runProjectJob } from './run-project-job.ts';
import { runWhyJob, type WhyJob, type WhyResult } from './run-why-job.ts';

/** A file for its tool to read. */
interface FileJob {
  readonly tool: FileTool;
  readonly file: string;
}

/** Work for the tools' thread. */
export type ToolJob = (FileJob | ProjectJob | WhyJob) & {
  /** The open files by their paths. These texts replace those on the disk. */
  readonly texts: ReadonlyMap<string, string>;
};

/** What a job gives. One that could not end has only a failure. */
export interface ToolResult extends ProjectResult, WhyResult {
  readonly failure?: FileFailure | undefined;
}

/** Runs kustomize, Helm or Compose's loader. They get files to read, no engine, and a network only if the job says so. */
export async function runTool(job: ToolJob): Promise<ToolResult> {
  try {
    if (job.tool === 'liveOrigin' || job.tool === 'inputs' || job.tool === 'fix')
      return await runWhyJob(job, job.texts);
    return await ('file' in job ? checkFile(job, job.texts) : runProjectJob(job, job.texts));
  } catch (error) {
    return { failure: { message: messageOf(error), field: [], isUnsupported: true } };
  }
}

async function checkFile({ tool, file }: FileJob, texts: ToolJob['texts']): Promise<ToolResult> {
  const folder = path.dirname(file);
  const disk = await openEditedDisk(folder, texts);
  const { files } = disk;
  if (tool === 'compose') {
    const environment = { PWD: folder, HOME: homedir() };
    const failure = await checkComposeFile({ files, workingFolder: folder, homeFolder: homedir(), environment }, file);
    return { failure: failure && disk.hasRefused ? { ...failure, isUnsupported: true } : failure };
  }
  if ((await files.stat(folder)) === undefined) return {}; // it was deleted
  const rendering = await renderSource({ files }, { type: 'kustomization', folder });
  if ('text' in rendering) return {};
  const { message, field = [], isUnsupported = false } = rendering.failure;
  return { failure: { message, field, isUnsupported: isUnsupported || disk.hasRefused } };
}
