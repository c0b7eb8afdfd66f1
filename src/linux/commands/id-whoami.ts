import { accountNames } from '../lib/account-names.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

export const id = defineCommand({
  summary: "Print a user's number and groups",
  usage: '[USER]',
  flags: {
    onlyUser: flag.boolean('-u --user', 'Only the user'),
    onlyGroup: flag.boolean('-g --group', 'Only the main group'),
    onlyGroups: flag.boolean('-G --groups', 'Only the list of groups'),
    asNames: flag.boolean('-n --name', 'With -u, -g or -G: names in place of numbers'),
    real: flag.noEffect('-r', 'a process has one user, both real and effective'),
  },
  run(process, { onlyUser, onlyGroup, onlyGroups, asNames }, operands) {
    const names = accountNames(process);
    const [wanted] = operands;
    const isBusybox = hasBusybox(process);
    // Debian's id also takes a number.
    const nameOf = (text: string) => (!isBusybox && /^\d+$/.test(text) ? (names.user(Number(text)) ?? text) : text);
    const account = wanted === undefined ? process.system.spec.user : names.account(nameOf(wanted));
    if (account === undefined)
      return process.complain(isBusybox ? `id: unknown user ${wanted}` : `id: '${wanted}': no such user`);
    const { uid, gid, groups } = account;
    // Debian's id names the main group first.
    const all = isBusybox ? groups : [gid, ...groups.filter((group) => group !== gid)];
    const shown = (number: number, name: string | undefined) => {
      if (name === undefined) return `${number}`;
      if (!(onlyUser || onlyGroup || onlyGroups)) return `${number}(${name})`;
      return asNames ? name : `${number}`;
    };
    const user = shown(uid, names.user(uid));
    const group = (number: number) => shown(number, names.group(number));
    if (onlyUser) return printResult(process, user);
    if (onlyGroup) return printResult(process, group(gid));
    if (onlyGroups) return printResult(process, all.map(group).join(' '));
    return printResult(process, `uid=${user} gid=${group(gid)} groups=${all.map(group).join(',')}`);
  },
});

export const whoami = defineCommand({
  summary: "Print your user's name",
  async run(process) {
    const { uid } = process.system.spec.user;
    const name = accountNames(process).user(uid);
    if (name === undefined)
      return process.complain(
        hasBusybox(process) ? `whoami: unknown uid ${uid}` : `whoami: cannot find name for user ID ${uid}`,
      );
    return printResult(process, name);
  },
});
