import { flag } from '../../shared/index.ts';
import { containerFields, containerLayout } from '../commands/container-lists.ts';
import { logFlags } from '../commands/exec-attach-logs.ts';
import { dockerCommand } from '../docker-command.ts';
import { listFlags, printRows } from '../output/format-rows.ts';
import { hostAndPort } from '../output/human-units.ts';
import { indexFlag, runningMember } from './compose-exec-run.ts';
import { chooseServices, loadProject } from './compose-project.ts';
import { printPrefixed } from './compose-reports.ts';
import { anyServices, prefixFlags } from './compose-up.ts';
import {
  allMembers,
  composeLabel,
  logName,
  type Member,
  membersOf,
  projectFilter,
  warnOfPlaceholder,
} from './project-containers.ts';

const { format, quiet } = listFlags;
const all = flag.boolean('Also show what is stopped', { short: 'a' });

/** The commands of Compose that change nothing. */
export const composeViews = {
  ps: dockerCommand({
    summary: 'List containers',
    usage: anyServices,
    flags: {
      all,
      format,
      quiet,
      'no-trunc': listFlags['no-trunc'],
      services: flag.boolean('Display services'),
      status: flag.texts('Filter services by status, such as running or exited'),
    },
    async run(docker, { status, all, services, 'no-trunc': noTrunc, quiet, format }, names) {
      const project = await loadProject(docker, 'name');
      if (project.files.length > 0) chooseServices(project, names);
      const isShown = ({ State, isOneOff }: Member) =>
        status.length > 0 ? status.includes(State) : all || (!isOneOff && State !== 'exited' && State !== 'created');
      const members = (await allMembers(docker, project)).filter(
        (member) => isShown(member) && (names.length === 0 || names.includes(member.service)),
      );
      if (services) return docker.print([...new Set(members.map(({ service }) => service))].join('\n'));
      const rows = members.map((member) => ({
        fields: {
          ...containerFields(docker, member, noTrunc || quiet),
          Name: member.name,
          Service: member.service,
          Project: project.name,
          Health: /(\w*healthy|starting)\)$/.exec(member.Status)?.[1] ?? '',
        },
        labels: member.Labels,
      }));
      const layout = { ...containerLayout, columns: 'Name Image Command Service RunningFor Status Ports' };
      await printRows(docker, layout, { format, quiet }, rows);
      if (!quiet && !docker.given.has('format')) for (const member of members) await warnOfPlaceholder(docker, member);
    },
  }),
  logs: dockerCommand({
    summary: 'View output from containers',
    usage: anyServices,
    flags: { ...logFlags, ...prefixFlags },
    async run(docker, { follow, logQuery, logPrefix }, names) {
      const members = await membersOf(docker, await loadProject(docker, 'name'), names);
      const show = async (member: Member) => {
        const { Config } = await docker.engine.inspect(member.Id);
        const { body } = await docker.engine.open('GET', `/containers/${member.Id}/logs`, {
          query: logQuery(docker),
        });
        await printPrefixed(docker, logPrefix(docker, members.map(logName), logName(member)), body, Config.Tty);
      };
      if (follow) await Promise.all(members.map(show));
      else for (const member of members) await show(member);
    },
  }),
  port: dockerCommand({
    summary: 'Print the public port for a port binding',
    usage: 'SERVICE PRIVATE_PORT',
    flags: { index: indexFlag },
    async run(docker, { index }, [service = '', port]) {
      const member = await runningMember(docker, service, index);
      const ports = member.Ports ?? [];
      const found = ports.find(({ PrivatePort }) => PrivatePort === Number(port));
      if (found === undefined)
        throw new Error(
          `no port ${port}/tcp for container ${member.name}: ${ports.map(({ PrivatePort, Type }) => `${PrivatePort}/${Type}`).join(', ')}`,
        );
      await docker.print(hostAndPort(found.IP ?? '', found.PublicPort ?? 0));
    },
  }),
  ls: dockerCommand({
    summary: 'List running compose projects',
    flags: { all, quiet },
    async run(docker, { all, quiet }) {
      const containers = await docker.engine.containers({
        all,
        filters: projectFilter(),
      });
      const distinct = (texts: readonly string[]) => [...new Set(texts)].sort();
      const rows = distinct(containers.map((container) => composeLabel(container, 'project'))).map((name) => {
        const own = containers.filter((container) => composeLabel(container, 'project') === name);
        const counts = distinct(own.map(({ State }) => State)).map(
          (state) => `${state}(${own.filter(({ State }) => State === state).length})`,
        );
        const files = distinct(own.map((container) => composeLabel(container, 'project.config_files')));
        return { fields: { Name: name, Status: counts.join(', '), ConfigFiles: files.join(',') } };
      });
      const layout = { type: 'api.Stack', columns: 'Name Status ConfigFiles', key: 'Name' };
      await printRows(docker, layout, { quiet, format: '' }, rows);
    },
  }),
};
