import { decodeText, encodeText, ownValue } from '../../base/index.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { optionsOf } from '../lib/parse-options.ts';
import { programName } from '../lib/error-messages.ts';
import { tolerates } from '../kernel/process/leniency.ts';
import { distributionOf } from '../lib/distribution.ts';

/** The largest /etc/passwd or /etc/group that these commands read. */
const accountsBytesMax = 64 * 1024;

/** addgroup and groupadd. */
export const addGroup: Program = (process) => {
  const ambiguous = ambiguousFlags(process);
  if (ambiguous !== '') return process.complain(ambiguous);
  const options = optionsOf(process, 'g:Sr', { gid: 'g', system: 'S' });
  const [name, group] = options.operands;
  if (group !== undefined) joinGroups(process, name ?? '', [group]);
  else addAccount(process, 'group', name, options.value('g'), options.has('S', 'r'), () => '');
  return 0;
};

/** adduser and useradd, as Dockerfiles use them. There are no passwords. */
export const addUser: Program = (process) => {
  const ambiguous = ambiguousFlags(process);
  if (ambiguous !== '') return process.complain(ambiguous);
  const isUseradd = programName(process) === 'useradd';
  const options = optionsOf(
    process,
    'u:g:G:h:d:s:c:SrDHMmUl',
    {
      uid: 'u',
      gid: ':',
      ingroup: ':',
      home: 'h',
      'home-dir': 'h',
      shell: 's',
      gecos: 'c',
      comment: 'c',
      system: 'S',
      group: 'U',
      'user-group': 'U',
      'create-home': 'm',
      'no-create-home': 'H',
      'no-log-init': 'l',
      'disabled-password': 'D',
    },
    {
      D: 'no account has a password',
      l: 'there is no lastlog',
      U: 'a user gets its own group unless another is named',
    },
  );
  const [name, otherGroup] = options.operands;
  if (otherGroup !== undefined && accountsOf(process, 'passwd').some(([known]) => known === name)) {
    joinGroups(process, name ?? '', [otherGroup]);
    return 0;
  }
  const comment = options.value('c') ?? (isUseradd ? undefined : options.value('g')) ?? '';
  if (/[:\n]/.test(comment)) throw new Error(`invalid comment '${comment}'`);
  const moreGroups = isUseradd ? (options.value('G')?.split(',').filter(Boolean) ?? []) : [];
  for (const other of moreGroups) findGroup(accountsOf(process, 'group'), other);
  const isSystem = options.has('S', 'r');
  const wanted =
    options.value('gid') ??
    options.value('ingroup') ??
    (isUseradd ? options.value('g') : (options.value('G') ?? otherGroup));
  const group = accountsOf(process, 'group').find(([known, , id]) => known === (wanted ?? name) || id === wanted);
  if (group === undefined && wanted !== undefined) throw new Error(`unknown group ${wanted}`);
  const home = options.value('h') ?? options.value('d') ?? `/home/${name}`;
  addAccount(process, 'passwd', name, options.value('u'), isSystem, (uid) => {
    const ownId = accountsOf(process, 'group').some(([, , id]) => id === String(uid)) ? undefined : String(uid);
    const gid = Number(group?.[2] ?? addAccount(process, 'group', name, ownId, isSystem, () => ''));
    if (!options.has('H', 'M') && (!isUseradd || options.has('m'))) {
      process.system.files.makeFolders(home);
      process.system.files.changeOwner(home, uid, gid);
    }
    return `${gid}:${comment}:${home}:${options.value('s') ?? '/bin/sh'}`;
  });
  joinGroups(process, name ?? '', moreGroups);
  return 0;
};

/** Debian's adduser and addgroup read busybox's letters as the starts of long names. Returns their complaints. */
function ambiguousFlags(process: Process): string {
  if (!programName(process).startsWith('add') || !/debian|ubuntu/.test(distributionOf(process).id)) return '';
  const meanings = {
    '-s': 'shell, system',
    '-d': 'debug, disabled-login, disabled-password',
    '-g': 'gecos, gid, group',
  };
  const lines = process.args
    .map((arg) => arg.toLowerCase())
    .flatMap((arg) => {
      const names = ownValue(meanings, arg);
      return names === undefined ? [] : [`Option ${arg[1]} is ambiguous (${names})`];
    });
  return lines.length === 0 || tolerates(process, "Debian's adduser does not have busybox's flags")
    ? ''
    : lines.join('\n');
}

function findGroup(groups: readonly string[][], wanted: string): string[] {
  const group = groups.find(([name, , id]) => name === wanted || id === wanted);
  if (group === undefined) throw new Error(`group '${wanted}' does not exist`);
  return group;
}

function joinGroups(process: Process, user: string, names: readonly string[]): void {
  if (!accountsOf(process, 'passwd').some(([known]) => known === user)) throw new Error(`unknown user ${user}`);
  const groups = accountsOf(process, 'group');
  for (const group of names.map((name) => findGroup(groups, name)))
    group[3] = [...new Set(group[3]?.split(',')).add(user)].filter(Boolean).join(',');
  if (names.length > 0) writeAccounts(process, 'group', groups);
}

/** Appends a line, whose fields after the number come from `rest`. Returns the number. */
function addAccount(
  process: Process,
  file: 'passwd' | 'group',
  name: string | undefined,
  wantedId: string | undefined,
  isSystem: boolean,
  rest: (id: number) => string,
): number {
  const accounts = accountsOf(process, file);
  const [kind, idKind] = file === 'group' ? ['group', 'gid'] : ['user', 'uid'];
  if (name === undefined || !/^\w[\w.-]{0,31}$/.test(name)) throw new Error(`invalid ${kind} name '${name ?? ''}'`);
  if (accounts.some(([known]) => known === name)) throw new Error(`${kind} '${name}' in use`);
  if (wantedId !== undefined && !/^\d{1,9}$/.test(wantedId)) throw new Error(`invalid number '${wantedId}'`);
  const used = new Set(accounts.map(([, , id]) => Number(id)));
  let id = Number(wantedId ?? (isSystem ? 100 : 1000));
  if (wantedId !== undefined && used.has(id)) throw new Error(`${idKind} '${id}' in use`);
  while (used.has(id)) id++;
  writeAccounts(process, file, [...accounts, [name, 'x', `${id}`, rest(id)]]);
  return id;
}

function writeAccounts(process: Process, file: 'passwd' | 'group', accounts: readonly string[][]): void {
  process.system.files.writeFile(
    `/etc/${file}`,
    encodeText(accounts.map((fields) => `${fields.join(':')}\n`).join('')),
  );
}

function accountsOf(process: Process, file: 'passwd' | 'group'): readonly string[][] {
  const bytes = process.system.files.readFile(`/etc/${file}`);
  if (bytes.length > accountsBytesMax) throw new Error(`/etc/${file} is too large`);
  return decodeText(bytes)
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split(':'));
}
