import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { createInterface } from 'node:readline';
import { LabTerminal } from '../../../../src/lab/terminal/lab-terminal.ts';
import { DeviceFile, FunctionOutput } from '../../../../src/linux/kernel/process/open-file.ts';

/** How a command line has ended. */
export interface Outcome {
  readonly code: number;
  readonly errors: string;
}

/** Runs command lines in the folder `w` below its root. So a link to `../b` stays below the root, wherever it is moved. */
export interface TestShell {
  readonly root: string;
  run(line: string): Promise<Outcome>;
  close(): void;
}

/** One bash, which runs each line in a subshell. */
export function openBash(scratch: string): TestShell {
  const root = fs.mkdtempSync(`${scratch}/bash-`);
  const loop = `ulimit -f 20000; while IFS= read -r line; do (ulimit -t 5; cd w && eval "$line") 2>&1 >/dev/null </dev/null; printf '\\nexit %s\\n' $?; done`;
  const env = { PATH: '/usr/bin:/bin', HOME: root, LC_ALL: 'C.UTF-8', TZ: 'UTC', TAR_OPTIONS: '--sort=name' };
  const bash = spawn('bash', ['--norc', '-c', `umask 022; ${loop}`], { cwd: root, env });
  const answers = createInterface({ input: bash.stdout })[Symbol.asyncIterator]();
  return {
    root,
    async run(line) {
      bash.stdin.write(`${line}\n`);
      for (let errors = ''; ;) {
        const { value, done } = await answers.next();
        if (done) throw new Error(`bash has ended at: ${line}`);
        if (/^exit \d+$/.test(value)) return { code: Number(value.slice(5)), errors };
        if (errors.length < 10_000) errors += `${value}\n`;
      }
    },
    close: () => void bash.stdin.end(),
  };
}

/** The lab's terminal, in this process. */
export function openLabShell(scratch: string): TestShell {
  const root = fs.mkdtempSync(`${scratch}/lab-`);
  process.env.PATH = ''; // so that it never runs one of GNU's tools
  const terminal = new LabTerminal({
    strings: {},
    settings: { labFolder: scratch, ownFolder: `${scratch}/own`, language: 'en' },
    place: { workspaceFolders: [root], kubeconfig: '' },
    isTrusted: true,
    screen: { write: async () => undefined },
  });
  terminal.variables.set('TZ', 'UTC');
  return {
    root,
    async run(line) {
      let errors = '';
      const stderr = new FunctionOutput((chunk) => void (errors += Buffer.from(chunk).toString()));
      const watchdog = setTimeout(() => terminal.signal('KILL'), 30_000);
      const code = await terminal.run(['-c', `cd w || exit; ${line}`], [new DeviceFile(), new DeviceFile(), stderr]);
      clearTimeout(watchdog);
      return { code, errors };
    },
    close: () => undefined,
  };
}
