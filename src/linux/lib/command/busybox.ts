import { ownValue, serverText } from '../../../base/index.ts';
import type { Process } from '../../kernel/process/process.ts';
import { packagesReplacing } from '../applet-packages.ts';
import { distributionOf } from '../distribution.ts';
import { hasBusybox, programName } from '../error-messages.ts';
import { words } from '../words.ts';
import { firstAlpineReleases, flagsByApplets } from './applet-flags.ts';
import { UsageError } from './usage-error.ts';

let acceptedByApplet: ReadonlyMap<string, ReadonlySet<string>> | undefined;

/** The process is an applet of BusyBox, which lacks a flag that the lab's command has. */
export class AppletFlagError extends UsageError {}

/** Throws AppletFlagError if the process' applet lacks this flag. `problem` replaces the words of getopt. */
export function checkAppletFlag(process: Process, spelling: string, problem?: string): void {
  if (!appletLacks(process, spelling)) return;
  const name = programName(process);
  const isAlpine = distributionOf(process).id === 'alpine';
  const [fullPackage] = isAlpine ? packagesReplacing(name) : [];
  const hint =
    fullPackage === undefined
      ? serverText("drydock: BusyBox's {0} has no {1}.", name, spelling)
      : serverText(
          "drydock: BusyBox's {0} has no {1}. For the full command, run: apk add {2}",
          name,
          spelling,
          fullPackage,
        );
  throw new AppletFlagError(`${problem ?? getoptProblem(spelling, isAlpine)}\n${hint}`);
}

/** True if the process is an applet of BusyBox, and that has no such flag. */
export function appletLacks(process: Process, spelling: string): boolean {
  if (spelling === '--help') return false;
  acceptedByApplet ??= new Map(
    Object.entries(flagsByApplets).flatMap(([names, flags]) =>
      words(names).map((name) => [name, new Set(words(flags))]),
    ),
  );
  const name = programName(process);
  const accepted = acceptedByApplet.get(name);
  if (accepted === undefined || process.system.spec.isLenient || !hasBusybox(process)) return false;
  if (!accepted.has(spelling)) return true;

  const firstRelease = ownValue(firstAlpineReleases, `${name} ${spelling}`);
  if (firstRelease === undefined) return false;
  const { id, release } = distributionOf(process);
  return id === 'alpine' && release < firstRelease;
}

/** Alpine has musl's getopt, and the image busybox has glibc's. */
function getoptProblem(spelling: string, isMusl: boolean): string {
  const name = spelling.replace(/^--?/, '');
  if (isMusl) return `unrecognized option: ${name}`;
  return name.length === 1 ? `invalid option -- '${name}'` : `unrecognized option '${spelling}'`;
}
