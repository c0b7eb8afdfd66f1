import { splitHeader } from '../lib/http/http-message.ts';
import { flag, unsupported } from '../lib/command/index.ts';

/** Where wget puts a download. */
export interface SaveSettings {
  readonly path: string | undefined;
  readonly folder: string | undefined;
  readonly continues: boolean;
  readonly keepsOld: boolean;
  readonly onlyChecks: boolean;
}

/** How wget asks a server. */
export interface RequestSettings {
  readonly headers: readonly (readonly [string, string])[];
  readonly userAgent: string;
  readonly timeoutMs: number | undefined;
  /** A number, and 0 for no end. Only GNU's wget checks it. */
  readonly tries: string;
  readonly usesProxy: boolean;
  readonly isInsecure: boolean;
  readonly authoritiesPath: string | undefined;
}

/** The letters of -nc and -nv. */
export const turnedOff = flag.group(
  {
    letters: flag.texts('-n LETTER', '-nc is --no-clobber, and -nv is --no-verbose'),
  },
  ({ letters }): readonly string[] => {
    const other = letters.find((letter) => letter !== 'c' && letter !== 'v');
    if (other !== undefined) throw unsupported(`-n${other}`);
    return letters;
  },
);

export const saveFlags = flag.group(
  {
    path: flag.text('-O --output-document FILE', 'Save to FILE. - is standard output'),
    folder: flag.text('-P --directory-prefix DIR', 'Save in this directory'),
    continues: flag.boolean('-c --continue', 'Fetch only what the file still lacks'),
    noClobber: flag.boolean('--no-clobber', 'Skip a file that exists (not in busybox)'),
    turnedOff,
    onlyChecks: flag.boolean('--spider', 'Only check that the URL answers'),
  },
  ({ path, folder, continues, noClobber, turnedOff, onlyChecks }): SaveSettings => ({
    path,
    folder,
    continues,
    keepsOld: noClobber || turnedOff.includes('c'),
    onlyChecks,
  }),
);

export const requestFlags = flag.group(
  {
    headers: flag.texts('--header NAME:VALUE', 'Send this header'),
    userAgent: flag.text('-U --user-agent TEXT', 'The User-Agent header'),
    seconds: flag.text('-T --timeout SECONDS', 'How long to wait for an answer'),
    tries: flag.text('-t --tries N', 'Try up to N times if the time runs out (not in busybox)'),
    proxy: flag.text('-Y --proxy on|off', 'Whether to use the configured proxy'),
    noProxy: flag.boolean('--no-proxy', 'The same as -Y off'),
    isInsecure: flag.boolean('--no-check-certificate', 'Accept any certificate'),
    authoritiesPath: flag.text('--ca-certificate FILE', 'Trust the authorities in FILE'),
  },
  ({ headers, userAgent, seconds, tries, proxy, noProxy, isInsecure, authoritiesPath }): RequestSettings => ({
    headers: headers.map((line) => (line.includes(':') ? splitHeader(line) : [line, ''])),
    userAgent: userAgent ?? 'Wget',
    timeoutMs: Number.parseFloat(seconds ?? '') * 1000 || undefined,
    tries: (tries ?? '1').replace('inf', '0'),
    usesProxy: proxy !== 'off' && !noProxy,
    isInsecure,
    authoritiesPath,
  }),
);
