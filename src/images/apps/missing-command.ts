import { serverText, programDifferences } from '../../base/index.ts';
import { folderName, type Program, unlessFileError } from '../../linux/kernel/index.ts';
import { programName } from '../../linux/lib/index.ts';
import { skippedRecordOf } from '../skipped-record.ts';

/** Stands in for a command that the lab lacks. The event is for scripts that discard the message. */
export const missingCommand: Program = (process) => {
  const { text } = programDifferences.missingCommand(programName(process));
  process.system.noteDifference(text);
  return process.complain(text, 127);
};

/** Stands in for a command that only prepares fonts, locales or the like, so that a build can go on. */
export const skippedCommand: Program = (process) => {
  const { files } = process.system;
  const record = skippedRecordOf(programName(process));
  unlessFileError(() => {
    files.makeFolders(folderName(record));
    files.writeFile(record, new Uint8Array());
  });
  return process.complain(
    serverText('drydock: {0} was skipped. It has no effect in this lab.', programName(process)),
    0,
  );
};
