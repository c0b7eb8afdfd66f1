import { baseName, folderName } from '../../files/path.ts';
import type { Program } from '../../process/process.ts';
import { printResult } from '../output.ts';

export const basename: Program = async (process) => {
  const [path, suffix] = process.args.slice(1);
  if (path === undefined) return process.complain('basename: missing operand');
  const name = baseName(path);
  return printResult(
    process,
    suffix !== undefined && name.endsWith(suffix) && name !== suffix ? name.slice(0, -suffix.length) : name,
  );
};

export const dirname: Program = async (process) => {
  const path = process.args[1];
  if (path === undefined) return process.complain('dirname: missing operand');
  return printResult(process, folderName(path));
};
