import { formatDuration } from '../../../formats/index.ts';
import { encodeText } from '../../../base/index.ts';
import { enums, type EtcdClient, type Received } from '../../../control-plane/etcd/wire/index.ts';
import { flag } from '../../shared/index.ts';
import { type Call, command } from '../command.ts';
import { EtcdctlExit, problemOf } from '../exit.ts';
import { answerJson, omitEmpty, rowsOf, show, sizeText } from '../output.ts';

const clusterFlags = { cluster: flag.boolean('asks all members of the cluster, not only those in --endpoints') };

export const endpointStatus = command({
  summary: 'Prints the state of each member: who leads, the term, and how far its log goes',
  flags: clusterFlags,
  async run(call, { cluster }) {
    const { answers, failures } = await askEach(call, cluster, (etcd, options) => etcd.status({}, options));
    for (const { endpoint, problem } of failures)
      await call.warn(`Failed to get the status of endpoint ${endpoint} (${problem})`);
    const titles = 'ENDPOINT,ID,VERSION,DB SIZE,IS LEADER,IS LEARNER,RAFT TERM,RAFT INDEX,RAFT APPLIED INDEX,ERRORS';
    const rows = answers.map(({ endpoint, answer }) => [endpoint, ...statusCells(answer)]);
    await show(call, {
      ...rowsOf(titles.split(','), rows),
      json: answers.map(({ endpoint, answer }) => ({ Endpoint: endpoint, Status: statusJson(answer) })),
    });
    if (failures.length > 0) throw new EtcdctlExit('error', '');
  },
});

export const endpointHealth = command({
  summary: 'Tries a read on each member that needs the agreement of a majority',
  flags: clusterFlags,
  async run(call, { cluster, 'write-out': writeOut }) {
    const { answers, failures } = await askEach(call, cluster, async (etcd, options) => {
      await etcd.range({ key: encodeText('health') }, options);
      return (await etcd.alarm({}, options)).alarms.map(({ alarm }) => `${enums.alarmType[alarm]} `).join('');
    });
    const all = [
      ...answers.map((found) => ({ ...found, problem: found.answer && `Active Alarm(s): ${found.answer}` })),
      ...failures,
    ].map(({ endpoint, took, problem }) => ({ endpoint, health: problem === '', took, error: problem }));
    if (writeOut === 'simple')
      await call.warn(
        all.map(({ endpoint, health, took, error }) =>
          health
            ? `${endpoint} is healthy: successfully committed proposal: took = ${took}`
            : `${endpoint} is unhealthy: failed to commit proposal: ${error}`,
        ),
      );
    else
      await show(call, {
        ...rowsOf(['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'], all.map(Object.values)),
        json: all.map(({ error, ...others }) => ({ ...others, ...omitEmpty({ error }) })),
      });
    if (all.some(({ health }) => !health)) throw new Error('unhealthy cluster');
  },
});

export const endpointHashKv = command({
  summary: 'Prints a checksum of the keys of each member. Members that agree have the same one',
  flags: { ...clusterFlags, rev: flag.integer('counts only the changes up to this revision') },
  async run(call, { rev, cluster }) {
    const revision = BigInt(rev);
    const { answers, failures } = await askEach(call, cluster, (etcd, options) => etcd.hashKV({ revision }, options));
    for (const { endpoint, problem } of failures)
      await call.warn(`Failed to get the hash of endpoint ${endpoint} (${problem})`);
    const rows = answers.map(({ endpoint, answer }) => [endpoint, answer.hash]);
    await show(call, {
      ...rowsOf(['ENDPOINT', 'HASH'], rows),
      json: answers.map(({ endpoint, answer }) => ({
        Endpoint: endpoint,
        HashKV: answerJson(answer, { hash: answer.hash, compact_revision: answer.compactRevision }),
      })),
    });
    if (failures.length > 0) throw new Error(failures.at(-1)?.problem);
  },
});

export const defrag = command({
  summary: 'Gives the space of forgotten history back, on each member',
  flags: clusterFlags,
  async run(call, { cluster }) {
    const { answers, failures } = await askEach(call, cluster, (etcd, options) => etcd.defragment({}, options));
    await call.print(answers.map(({ endpoint }) => `Finished defragmenting etcd member[${endpoint}]`));
    await call.warn(
      failures.map(({ endpoint, problem }) => `Failed to defragment etcd member[${endpoint}] (${problem})`),
    );
    if (failures.length > 0) throw new EtcdctlExit('error', '');
  },
});

/** Asks all members at the same time. Both lists are in the order of the endpoints. */
export async function askEach<T>(
  { etcd, machine: { clock } }: Call,
  wholeCluster: boolean,
  work: (client: EtcdClient, options: { readonly signal: AbortSignal }) => Promise<T>,
) {
  const members = wholeCluster ? (await etcd.send('memberList', {})).members : undefined;
  const endpoints = members?.flatMap(({ clientUrls }) => clientUrls) ?? (await etcd.endpoints());
  const startedMs = clock.elapsedMs();
  const results = await Promise.all(
    endpoints.map(async (endpoint) => {
      const result = await etcd.ask(work, [endpoint]).then(
        (answer) => ({ answer }),
        (error: unknown) => ({ problem: problemOf(error) }),
      );
      return { endpoint, ...result, took: formatDuration(clock.elapsedMs() - startedMs) };
    }),
  );
  return {
    answers: results.flatMap((result) => ('answer' in result ? [result] : [])),
    failures: results.flatMap((result) => ('problem' in result ? [result] : [])),
  };
}

function statusCells(status: Received<'StatusResponse'>): readonly unknown[] {
  const { header, version, dbSize, leader, isLearner, raftTerm, raftIndex, raftAppliedIndex, errors } = status;
  const id = header?.memberId ?? 0n;
  const member = [id.toString(16), version, sizeText(Number(dbSize)), leader === id, isLearner];
  return [...member, raftTerm, raftIndex, raftAppliedIndex, errors.join(', ')];
}

function statusJson(status: Received<'StatusResponse'>): object {
  const names = 'version dbSize leader raftIndex raftTerm raftAppliedIndex errors dbSizeInUse isLearner'.split(' ');
  return answerJson(status, Object.fromEntries(names.map((name) => [name, status[name as keyof typeof status]])));
}
