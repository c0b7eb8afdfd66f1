// Compares the files that a container has missed with those of its image. Pods and Docker share these rules.
import { type Message, message } from '../../../base/index.ts';
import type { ContainerAccess } from '../../api/index.ts';
import { baseName, mountAt, parentOf, pathInError } from '../mistakes/mounted-files.ts';
import { type AccessFinding, complaintAbout, type FileEvidence } from './evidence.ts';
import { hiddenByMount, listOf } from './wanted-files.ts';

/** Python lists folders to find a module, so it misses no path. Example: `No module named 'shop.main'`. */
const missingModule = /(?:No module named|Could not import(?: module)?) ['"]?(\w+(?:\.\w+)*)/;
/** The runtime misses a program before the container runs. Example: `exec: "./run.sh": stat ./run.sh: no such file`. */
const missingProgram = /exec: "(\S+)": .*(?:no such file|not found)/;

/** Explains a crash by a file that a mount hides, that the build has put elsewhere, or that it has left out. */
export const fileBehindCrash = (evidence: FileEvidence): AccessFinding | undefined =>
  hiddenByMount(evidence) ?? builtElsewhere(evidence) ?? notBuilt(evidence);

/** A file that the program complains about, and that its build has put at another path. */
export function builtElsewhere(evidence: FileEvidence): AccessFinding | undefined {
  for (const [path, line] of lackedFiles(evidence)) {
    const more = whereBuilt(evidence.access, path);
    if (more !== undefined) return { ...lacksFile(evidence, path, more), line };
  }
  return undefined;
}

/** Says where the build has put a file of the same name. Upper and lower case may differ, as on Windows and macOS. */
export function whereBuilt(access: ContainerAccess | undefined, path: string): Message | undefined {
  const { built = [], opened = [] } = access ?? {};
  if (built.includes(path)) return undefined;
  const ending = `/${path.startsWith('/') ? baseName(path) : path}`.toLowerCase();
  const namesakes = built.filter((each) => each.toLowerCase().endsWith(ending) && !opened.includes(each));
  if (namesakes.length === 0) return undefined;
  return message(
    'The build has put a file of this name at {0}. Use that path, or check COPY, WORKDIR and the build context.',
    listOf(namesakes),
  );
}

function notBuilt(evidence: FileEvidence): AccessFinding | undefined {
  const { setup, access } = evidence;
  const { built = [] } = access;
  // A file outside the app's folders may be meant to come from a volume.
  const isAmongBuilt = (path: string): boolean =>
    built.some((each) => parentOf(each) === parentOf(path) || each.startsWith(`/${path.split('/')[1]}/`));
  const [path, line] = [...lackedFiles(evidence)].find(([each]) => each.startsWith('/') && isAmongBuilt(each)) ?? [];
  if (path === undefined || built.includes(path) || mountAt(setup, path) !== undefined) return undefined;
  const more = message(
    'The build has added {0}. If this file belongs in the image too, check its name, COPY and .dockerignore.',
    listOf(built),
  );
  return { ...lacksFile(evidence, path, more), line };
}

/** The files that an error is about, each with that line. A path is relative if its folder is not known. */
function lackedFiles(evidence: FileEvidence): ReadonlyMap<string, string> {
  const { setup, access, errors } = evidence;
  const lacked = new Map<string, string>();
  if (access.built === undefined) return lacked;
  for (const path of access.missing) {
    // Node.js adds the extension by itself.
    const line = complaintAbout(evidence, path) ?? complaintAbout(evidence, path.replace(/\.js$/, ''));
    if (line === undefined || mountAt(setup, path) !== undefined) continue;
    // A program may stop at the first missing folder of a path.
    const logged = pathInError(setup, line);
    lacked.set(logged?.startsWith(`${path}/`) ? logged : path.replaceAll('/./', '/'), line);
  }
  for (const line of errors()) {
    const [, module] = missingModule.exec(line) ?? [];
    const [, program] = missingProgram.exec(line) ?? [];
    const stem = module?.replaceAll('.', '/');
    if (stem !== undefined) lacked.set(`${stem}.py`, line).set(`${stem}/__init__.py`, line);
    if (program !== undefined) lacked.set(program.replace(/^\.\//, ''), line);
  }
  return lacked;
}

const lacksFile = ({ setup }: FileEvidence, path: string, more: Message): AccessFinding => ({
  id: 'file-not-built',
  lesson: 'docker-build/typo',
  sentence: message('The program finds no file {0}.', path),
  more,
  short: message('file is missing'),
  field: [...setup.path, 'image'],
});
