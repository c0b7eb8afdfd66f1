import { baseName, type Process } from '../../linux/kernel/index.ts';

/** True below a shell that runs a file. The command of `sh -c` counts as typed. */
export function isInScript({ parent }: Process): boolean {
  if (parent === undefined) return false;
  const [name = '', ...args] = parent.args;
  return (/^(?:ba)?sh$/.test(baseName(name)) && namesScript(args)) || isInScript(parent);
}

/** True if a shell's first operand is a file. It is none after -c or -s. */
function namesScript(args: readonly string[]): boolean {
  const operand = args.findIndex(
    (arg, at) => !/^[-+]/.test(arg) && !/^(?:[-+]\w*[oO]|--rcfile|--init-file)$/.test(args[at - 1] ?? ''),
  );
  return operand >= 0 && !args.slice(0, operand).some((option) => /^-\w*[cs]/.test(option));
}
