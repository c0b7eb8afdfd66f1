import type { Received } from '../../../control-plane/etcd/wire/index.ts';
import { flag } from '../../shared/index.ts';
import { command, numberOf, onlyArgument } from '../command.ts';
import { badArguments } from '../exit.ts';
import { answerJson, omitEmpty, rowsOf, show } from '../output.ts';
import { askEach } from './endpoint.ts';

const peerFlags = { 'peer-urls': flag.list('the addresses at which the other members reach this one') };

export const memberList = command({
  summary: 'Lists the members',
  async run(call) {
    const answer = await call.etcd.send('memberList', {});
    const rows = answer.members.map(({ id, name, peerUrls, clientUrls, isLearner }) => {
      return [id.toString(16), name === '' ? 'unstarted' : 'started', name, peerUrls, clientUrls, isLearner];
    });
    await show(call, {
      ...rowsOf(['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], rows),
      json: answerJson(answer, { members: answer.members.map(memberJson) }),
    });
  },
});

export const memberAdd = command({
  usage: '<name>',
  summary: 'Adds a member',
  flags: { ...peerFlags, learner: flag.boolean('the member copies the log, but does not vote') },
  async run(call, { 'peer-urls': peerUrls, learner }) {
    const name = onlyArgument(call.args, call.args.length === 0 ? 'member name not provided' : 'too many arguments');
    const request = { peerUrls: requirePeerUrls(peerUrls), isLearner: learner };
    const answer = await call.etcd.send('memberAdd', request);
    const { member, members } = answer;
    const peers = members.flatMap((peer) =>
      peer.peerUrls.map((url) => `${peer.id === member?.id ? name : peer.name}=${url}`),
    );
    await show(call, {
      simple: [
        changeLine(member?.id ?? 0n, 'added to', answer),
        '',
        `ETCD_NAME="${name}"`,
        `ETCD_INITIAL_CLUSTER="${peers}"`,
        `ETCD_INITIAL_ADVERTISE_PEER_URLS="${request.peerUrls}"`,
        'ETCD_INITIAL_CLUSTER_STATE="existing"',
      ],
      json: answerJson(answer, { member: member && memberJson(member), members: members.map(memberJson) }),
    });
    if (member?.peerUrls[0]?.startsWith('lab://'))
      await call.warn(
        call.machine.errors.t(
          'The lab has started this member itself, as {0}. You need not start an etcd.',
          member.name,
        ),
      );
  },
});

export const memberRemove = memberChange('memberRemove', 'Removes a member', 'removed from');
export const memberPromote = memberChange('memberPromote', 'Lets a learner vote', 'promoted in');
export const memberUpdate = memberChange('memberUpdate', "Changes a member's addresses", 'updated in');

export const moveLeader = command({
  usage: '<memberID>',
  summary: 'Makes another member the leader',
  async run(call) {
    const id = numberOf(onlyArgument(call.args, 'move-leader command needs 1 argument'), 'member', badArguments);
    const { answers } = await askEach(call, false, (etcd, options) => etcd.status({}, options));
    const leader = answers.find(({ answer }) => answer.leader === answer.header?.memberId);
    if (leader === undefined)
      throw badArguments(`no leader endpoint given at [${(await call.etcd.endpoints()).join(' ')}]`);
    const answer = await call.etcd.send('moveLeader', { id }, [leader.endpoint]);
    await show(call, {
      simple: [`Leadership transferred from ${leader.answer.leader.toString(16)} to ${id.toString(16)}`],
      json: answerJson(answer),
    });
  },
});

function memberChange(method: 'memberRemove' | 'memberPromote' | 'memberUpdate', summary: string, done: string) {
  const isUpdate = method === 'memberUpdate';
  return command({
    usage: '<memberID>',
    summary,
    ...(isUpdate && { flags: peerFlags }),
    async run(call, { 'peer-urls': peerUrls }) {
      const fail = (problem: string) => badArguments(`bad member ID arg (${problem}), expecting ID in Hex`);
      const id = numberOf(onlyArgument(call.args, 'member ID is not provided'), 'member', fail);
      const request = isUpdate ? { id, peerUrls: requirePeerUrls(peerUrls) } : { id };
      const answer = await call.etcd.send(method, request);
      await show(call, {
        simple: [changeLine(id, done, answer)],
        json: answerJson(answer, { members: answer.members.map(memberJson) }),
      });
    },
  });
}

function requirePeerUrls(urls: readonly string[]): readonly string[] {
  if (urls.length === 0) throw badArguments('member peer urls not provided');
  return urls;
}

function changeLine(id: bigint, done: string, { header }: Received<'HeaderOnly'>): string {
  const digits = (value = 0n) => value.toString(16).padStart(16);
  return `Member ${digits(id)} ${done} cluster ${digits(header?.clusterId)}`;
}

function memberJson({ id, name, peerUrls, clientUrls, isLearner }: Received<'Member'>): object {
  return omitEmpty({ ID: id, name, peerURLs: peerUrls, clientURLs: clientUrls, isLearner });
}
