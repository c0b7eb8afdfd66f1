import type { Process } from '../../../linux/kernel/index.ts';
import { skippedRecordOf } from '../../skipped-record.ts';
import { exists } from './data-folder.ts';

/** True if the image's C library is musl, which accepts every locale, and sorts text by its bytes in all. */
export const hasMusl = (process: Process): boolean => exists(process, '/etc/alpine-release');

/** True if the original image has this locale. Debian's generates only en_US.UTF-8, and a build may have added any. */
export function hasLocale(process: Process, name: string): boolean {
  if (hasMusl(process) || /^(?:C|POSIX|(?:C|en_US)\.(?:UTF|utf)-?8)?$/.test(name)) return true;
  const hasGenerated = ['localedef', 'locale-gen'].some((command) => exists(process, skippedRecordOf(command)));
  return hasGenerated && /^[a-z]{2,3}_[A-Z]{2}\.(?:UTF|utf)-?8$/.test(name);
}
