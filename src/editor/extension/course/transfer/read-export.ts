import { decodeTextFile } from '../../../../formats/index.ts';
import { beginsLikeProgressFile, parseExportedFiles, parseProgressFile } from '../../../lessons/index.ts';
import { isArchive, type ParsedWork, unpackWork } from './work-archive.ts';

/** The progress of the whole course is about a twentieth of this. Releases up to 0.8 filled the rest with files. */
export const progressFileBytesMax: number = 2 * 1024 * 1024;

/** Reads an archive, or a progress file of any release. Throws for a text in an unknown encoding. */
export async function readExport(bytes: Uint8Array, name: string): Promise<ParsedWork> {
  if (isArchive(bytes)) return unpackWork(bytes);
  if (bytes.length > progressFileBytesMax) return { type: 'foreign' };

  const progress = decodeTextFile(bytes, name);
  const parsed = parseProgressFile(progress);
  if (parsed === 'newer') return { type: 'newer' };
  if (parsed === undefined) return { type: beginsLikeProgressFile(progress) ? 'damaged' : 'foreign' };
  const files = parseExportedFiles(progress);
  if (files.type !== 'files') return files;
  return { type: 'work', work: { progress, exercises: undefined, latestExercise: undefined, files: files.files } };
}
