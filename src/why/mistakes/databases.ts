import { closestName, message } from '../../base/index.ts';
import type { ContainerView } from '../container/container-view.ts';
import { hasDefaultCommand, imageNameOf } from './known-images.ts';
import { type ContainerRule, containerRule, type Mistake, setField } from './mistake.ts';
import { isProjected, isWithin, mountsOf } from './mounted-files.ts';
import { stopsAt } from './servers.ts';
import { maySetVariable, setVariable } from './written-texts.ts';

/** A database image that starts for the first time, without the password of its administrator. */
export const missingPassword: ContainerRule = containerRule(['exit'], (subject, symptom) => {
  const { container, path } = subject;
  const isNew = hasDefaultCommand(container) && mountsOf(subject).every(isProjected);
  const isForeseen = (): boolean =>
    isNew &&
    imageNameOf(container) === 'postgres' &&
    !['PASSWORD', 'PASSWORD_FILE', 'HOST_AUTH_METHOD'].some((end) => maySetVariable(subject, `POSTGRES_${end}`));
  const name = symptom
    ? /Database is uninitialized and [^]*?\b([A-Z_]+_PASSWORD)\b/.exec(symptom.log)?.[1]
    : isForeseen()
      ? 'POSTGRES_PASSWORD'
      : undefined;
  if (name === undefined) return undefined;
  const names = (container.env ?? []).map((variable) => variable.name);
  const mistyped = names.indexOf(closestName(name, names) ?? '');
  return {
    id: 'database-password',
    sentence: message('The database does not start without a password.'),
    more: message('At its first start, it reads the password from the variable {0}.', name),
    short: message('no password'),
    field: [...path, 'image'],
    repair: names.includes(name)
      ? undefined
      : mistyped < 0
        ? setVariable(subject, name, 'change-me')
        : setField(message('Change to {0}', name), [...path, 'env', mistyped, 'name'], name),
  };
});

/** The data of another major version of PostgreSQL. */
export const postgresVersion: ContainerRule = containerRule(['exit'], ({ container, path }, symptom) => {
  const { image = '' } = container;
  const [found, byServer, byFolder] =
    /initialized by PostgreSQL version ([\d.]+), which is not|PostgreSQL data in:\s+\/var\/lib\/postgresql(?:\/data|\/(\d+)\/docker)?$/m.exec(
      symptom?.log ?? '',
    ) ?? [];
  if (found === undefined) return undefined;
  const version = byServer ?? byFolder;
  const meant = `${image.replace(/(:[^/]*|@.*)$/, '')}:${version}${image.includes('alpine') ? '-alpine' : ''}`;
  const field = [...path, 'image'];
  return {
    id: 'postgres-version',
    sentence: message('The volume has the data of another major version of PostgreSQL.'),
    more: message('Go back to that version. To upgrade, dump the data there, and restore it on a new volume.'),
    short: message('wrong version'),
    field,
    repair:
      version === undefined || !/(^|\/)postgres(:|$)/.test(image)
        ? undefined
        : setField(message('Change to {0}', meant), field, meant),
  };
});

/** Examples: `FATAL:  configuration file "/a.conf" contains errors`, `FATAL:  invalid value for parameter "ssl"`. */
const refusedConfiguration =
  /^FATAL: {2}(?:configuration file "[^"]*" contains errors|could not load \/|.{0,80} parameter ")/m;
const placeOfSetting = /in file "(?<path>[^"]+)" line (?<line>\d+)/;
const placeOfRule = /line (?<line>\d+) of configuration file "(?<path>[^"]+)"/;

/** A setting, or a line of pg_hba.conf, that PostgreSQL refuses at its start. */
export const postgresConfig: ContainerRule = containerRule(['exit'], (subject, symptom) => {
  const log = symptom?.log.trimEnd().split('\n').slice(-4).join('\n') ?? '';
  if (!refusedConfiguration.test(log)) return undefined;
  const { path, line } = (placeOfSetting.exec(log) ?? placeOfRule.exec(log))?.groups ?? {};
  const setting = / parameter "([^"]*)"/.exec(log)?.[1];
  if (path === undefined && setting === undefined) return undefined;
  return {
    id: 'server-config',
    sentence: message('The server refuses its configuration.'),
    more:
      path === undefined || line === undefined
        ? message('It stops at the setting {0}.', setting ?? '')
        : stopsAt(subject, path, line),
    short: message('wrong configuration'),
    field: subject.path,
  };
});

const home = '/var/lib/postgresql';

/** PostgreSQL 18 with its volume where earlier versions had it. */
export const postgresMount: ContainerRule = containerRule(['exit'], (subject, symptom) => {
  const { container } = subject;
  const mount = mountsOf(subject).find(({ target }) => target === `${home}/data`);
  if (mount === undefined) return undefined;
  const isNew = imageNameOf(container) === 'postgres' && !/:([89]|1[0-7])\b|[@$]/.test(container.image ?? '');
  const isSure = isNew && hasDefaultCommand(container) && !maySetVariable(subject, 'PGDATA');
  if (!(symptom ? symptom.log.includes('(unused mount/volume)') : isSure)) return undefined;
  const field = [...mount.field, 'mountPath'];
  return {
    id: 'postgres-mount',
    sentence: message('Since version 18, PostgreSQL refuses a volume at {0}.', mount.target),
    more: message('It keeps its data in a folder for each version. Mount the volume at {0} instead.', home),
    short: message('wrong mountPath'),
    field,
    repair: setField(message('Change to {0}', home), field, home),
  };
});

/** The root of a volume as PostgreSQL's data folder, while it has other files or another owner. */
export const postgresFolder: ContainerRule = containerRule(['exit'], (subject, symptom) => {
  const [, notOwned, notEmpty] =
    /initdb: .*(?:could not change permissions of directory "(.*?)": Operation not|directory "(.*?)" exists but is not empty)/.exec(
      symptom?.log ?? '',
    ) ?? [];
  const folder = notOwned ?? notEmpty;
  if (folder === undefined) return undefined;
  return {
    id: 'postgres-folder',
    sentence: message('PostgreSQL cannot create its database in {0}.', folder),
    more: message('It needs an empty folder that belongs to its user. It can create one inside the volume.'),
    short: message('cannot start'),
    field: subject.path,
    repair: setVariable(subject, 'PGDATA', `${folder}/pgdata`),
  };
});

/** Folders whose names show that they are not meant for the data. */
export const otherPurpose: RegExp =
  /^\/(etc|dev|tmp|run|var\/run)(\/|$)|initdb|import|seed|script|cert|-files|backup|dump|archive|\blogs?\b/;

/** A database that has a lasting volume, and keeps its data in `folder`, which is on no volume. */
export function dataBesideVolume(subject: ContainerView, folder: string): Mistake | undefined {
  const { container } = subject;
  const mounts = mountsOf(subject);
  if (!folder.startsWith('/') || folder.includes('$')) return undefined;
  if (mounts.some(({ target }) => isWithin(folder, target) || isWithin(target, folder))) return undefined;
  const isPostgres = imageNameOf(container) === 'postgres';
  const mayBeMoved = isPostgres
    ? !container.env?.some(({ name }) => name === 'PGDATA') && maySetVariable(subject, 'PGDATA')
    : mounts.some(({ target }) => isWithin(target, '/etc'));
  if (mayBeMoved || container.args?.some((arg) => /config|defaults-|^-f$/.test(arg))) return undefined;
  const [mount, ...others] = mounts.filter(
    ({ volume, spec, target }) =>
      (volume === undefined || (volume.persistentVolumeClaim ?? volume.hostPath ?? volume.nfs)) &&
      !spec.readOnly &&
      !otherPurpose.test(target),
  );
  if (mount === undefined) return undefined;
  const field = [...mount.field, 'mountPath'];
  // PostgreSQL refuses the root of a volume that has other files or another owner.
  const repair = isPostgres
    ? setVariable(subject, 'PGDATA', `${mount.target}/pgdata`)
    : setField(message('Change to {0}', folder), field, folder);
  return {
    id: 'data-beside-volume',
    sentence: message('The database writes to {0}, but its volume is mounted at {1}.', folder, mount.target),
    more: message('Its data is lost whenever its container is replaced, also by a fix. Dump what you need first.'),
    short: message('data is not kept'),
    field,
    repair: others.length === 0 && !mount.volume?.hostPath && !mount.volume?.nfs ? repair : undefined,
  };
}
