import type { Program } from '../../process/process.ts';
import { printResult, printText } from '../output.ts';

export const which: Program = async (process) => {
  let status = 0;
  for (const name of process.args.slice(1).filter((arg) => !arg.startsWith('-'))) {
    const { system } = process;
    const path = name.includes('/')
      ? system.files.find(process.path(name)) && name
      : system.findInPath(name, process.variable('PATH'), process.workingFolder);
    if (path === undefined) status = 1;
    else await printText(process, `${path}\n`);
  }
  return status;
};

export const pwd: Program = (process) => printResult(process, process.workingFolder);
