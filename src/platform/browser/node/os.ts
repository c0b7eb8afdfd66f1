/** The computer of a tab: a small Linux without a network. */

export const EOL = '\n';

const signalNames =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS';

export const constants = {
  signals: Object.fromEntries(signalNames.split(' ').map((name, index) => [`SIG${name}`, index + 1])),
};

export const homedir = (): string => process.env['HOME'] ?? '/home/learner';
export const tmpdir = (): string => process.env['TMPDIR'] ?? '/tmp';
export const hostname = (): string => 'browser';
export const platform = (): string => 'linux';
export const type = (): string => 'Linux';
export const arch = (): string => 'x64';
export const release = (): string => '6.1.0';
export const endianness = (): string => 'LE';
export const networkInterfaces = (): Record<string, never> => ({});
/** The lab has one thread. */
export const availableParallelism = (): number => 1;
/** About what a browser gives to a tab. */
export const totalmem = (): number => 4 * 1024 ** 3;
