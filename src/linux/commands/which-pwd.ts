import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

export const which = defineCommand({
  summary: 'Find programs in PATH',
  usage: 'NAME...',
  usageExitCode: { gnu: 2, busybox: 1 },
  flags: {
    findsAll: flag.boolean('-a', 'Print every match, not only the first'),
    isSilent: flag.boolean('-s', 'Answer only with the exit code'),
    lacking: flag.notSimulated(
      '--all, --skip-alias, --skip-functions, --skip-dot, --skip-tilde, --show-dot, --show-tilde, --tty-only',
    ),
  },
  async run(process, { findsAll, isSilent }, operands) {
    const { system } = process;
    const searchPath = process.variable('PATH');
    const searches = findsAll && searchPath !== undefined ? searchPath.split(':') : [searchPath];
    let status = 0;
    for (const name of operands) {
      const found = name.includes('/')
        ? [system.files.find(process.path(name)) && name]
        : searches.map((folders) => system.findInPath(name, folders, process.workingFolder));
      const paths = found.filter((path) => path !== undefined);
      if (paths.length === 0) status = 1;
      else if (!isSilent) await printResult(process, paths);
    }
    return status;
  },
});

export const pwd = defineCommand({
  summary: 'Print the working directory',
  flags: {
    links: flag.lastOf({
      kept: flag.boolean('-L --logical', 'Keep symbolic links in the path (default)'),
      resolved: flag.boolean('-P --physical', 'Resolve them'),
    }),
  },
  run(process, { links }) {
    const { system, workingFolder } = process;
    return printResult(process, links === 'resolved' ? system.files.get(workingFolder).path : workingFolder);
  },
});
