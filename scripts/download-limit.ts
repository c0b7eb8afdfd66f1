/** How long one command may download. DOWNLOAD_MINUTES gives a slow network more time. */
const minutesMax = Number(process.env['DOWNLOAD_MINUTES'] || 15);
if (!(minutesMax > 0))
  throw new Error(`DOWNLOAD_MINUTES takes a number above 0, not "${process.env['DOWNLOAD_MINUTES']}"`);

/** Options of `spawn` and its siblings for a command that downloads. vitest's own timeout ends no child process. */
export const downloadLimit = { timeout: Math.ceil(minutesMax * 60_000), killSignal: 'SIGKILL' } as const;

/** What to tell the user about a command that the limit has ended. */
export const describeSlowDownload = (command: string): string =>
  `${command} did not end within ${minutesMax} minutes. On a slow network, set DOWNLOAD_MINUTES to a higher number`;
