import { packageDifferences } from '../../base/index.ts';
import { type Process, unlessFileError, reportDifference } from '../../linux/kernel/index.ts';
import { programName, readSetting } from '../../linux/lib/index.ts';
import { readAnswer } from '../../linux/commands/index.ts';
import type { PackageRequest } from './package-flags.ts';
import type { Manager } from './packages.ts';

/** apt asks only if it must add packages that were not named. These need nothing that a Debian image lacks. */
const standalone =
  /^(?:tini|dos2unix|dumb-init|gosu|net-tools|netcat-traditional|gettext-base|psmisc|stress|bridge-utils|make|unzip|tree|less|tzdata|traceroute|xz-utils|lsb-release|bsdextrautils|apt-transport-https|kubectl|helm)$/;
/** For these, it depends on the image. */
const uncertain = /^(?:lib.+|fonts-.+|nano|zip|sudo|openssl|ca-certificates|locales|apt-utils|netcat-openbsd)$/;
const settingFilesMax = 64;

/** Asks as apt and yum do before they change these packages. Resolves with false if the answer is no, or none comes. */
export async function confirm(
  process: Process,
  manager: Manager,
  request: PackageRequest,
  changed: readonly string[],
): Promise<boolean> {
  if (manager === 'apk' || request.isDryRun || (request.answer ?? assumesYes(process, request))) return true;
  const [action = ''] = request.words;
  const isAptInstall = manager === 'apt' && action === 'install';
  const open = changed.filter((name) => !isAptInstall || !standalone.test(name));
  const isTyped = process.file(0)?.terminal !== undefined;
  if (open.every((name) => isAptInstall && uncertain.test(name))) {
    if (!isTyped && (open.length > 0 || /upgrade|update/.test(action)))
      reportDifference(process, packageDifferences.possibleQuestion(programName(process)));
    return true;
  }
  await process.print(manager === 'apt' ? 'Do you want to continue? [Y/n] ' : 'Is this ok [y/N]: ');
  const answer = request.answer === false ? 'n' : await readAnswer(process);
  if (/y/i.test(answer) || (answer === '\n' && manager === 'apt')) return true;
  await process.print(manager === 'apt' ? 'Abort.\n' : 'Operation aborted.\n');
  return false;
}

function assumesYes(process: Process, { settings = [] }: PackageRequest): boolean {
  const folder = '/etc/apt/apt.conf.d';
  const names = unlessFileError(() => process.system.files.list(folder))?.slice(0, settingFilesMax) ?? [];
  const paths = [
    '/etc/apt/apt.conf',
    '/etc/yum.conf',
    '/etc/dnf/dnf.conf',
    ...names.map((name) => `${folder}/${name}`),
  ];
  return [...settings, ...paths.map((path) => readSetting(process, path) ?? '')].some((text) =>
    /assume-?yes[ ="]+(?:true|yes|1)/i.test(text),
  );
}
