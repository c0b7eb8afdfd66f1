import { decodeText } from '../../../base/index.ts';
import { ConnectError, type EtcdClient, type Received } from '../../../control-plane/etcd/wire/index.ts';
import { flag } from '../../shared/index.ts';
import { command, numberOf, onlyArgument } from '../command.ts';
import { onlyRequest } from '../connection.ts';
import { badArguments, EtcdctlExit } from '../exit.ts';
import { answerJson, headerJson, show } from '../output.ts';

export const leaseGrant = command({
  usage: '<seconds>',
  summary: 'Makes a lease. When it runs out, etcd deletes its keys',
  async run(call) {
    const text = onlyArgument(call.args, 'lease grant command needs TTL argument');
    const wish = numberOf(text, 'decimal', (problem) => badArguments(`bad TTL (${problem})`));
    const answer = await call.etcd.send('leaseGrant', { ttl: wish }).catch(failed('grant'));
    const { id, ttl } = answer;
    await show(call, {
      simple: [`${nameOf(id)} granted with TTL(${ttl}s)`],
      json: { ...headerJson(answer), ID: id, TTL: ttl, Error: '' },
    });
  },
});

export const leaseRevoke = command({
  usage: '<leaseID>',
  summary: 'Ends a lease now, and deletes its keys',
  async run(call) {
    const id = leaseOf(call.args, 'lease revoke command needs 1 argument');
    const answer = await call.etcd.send('leaseRevoke', { id }).catch(failed('revoke'));
    await show(call, { simple: [`${nameOf(id)} revoked`], json: answerJson(answer) });
  },
});

export const leaseTimeToLive = command({
  usage: '<leaseID>',
  summary: 'Prints how long a lease still lasts',
  flags: { keys: flag.boolean('also prints the keys of the lease') },
  async run(call, { keys: withKeys }) {
    const id = leaseOf(call.args, 'lease timetolive command needs lease ID as argument');
    const answer = await call.etcd.send('leaseTimeToLive', { id, keys: withKeys });
    const { ttl, grantedTtl, keys } = answer;
    const attached = withKeys ? `, attached keys([${keys.map(decodeText).join(' ')}])` : '';
    const state = ttl === -1n ? 'already expired' : `granted with TTL(${grantedTtl}s), remaining(${ttl}s)${attached}`;
    await show(call, {
      simple: [`${nameOf(id)} ${state}`],
      json: { ...headerJson(answer), id, ttl, 'granted-ttl': grantedTtl, keys: keys.length === 0 ? null : keys },
    });
  },
});

export const leaseList = command({
  summary: 'Lists all leases',
  async run(call) {
    const answer = await call.etcd.send('leaseLeases', {});
    const { leases } = answer;
    await show(call, {
      simple: [`found ${leases.length} leases`, ...leases.map(({ id }) => digitsOf(id))],
      json: { ...headerJson(answer), leases: leases.map(({ id }) => ({ id })) },
    });
  },
});

export const leaseKeepAlive = command({
  usage: '<leaseID>',
  summary: 'Renews a lease again and again, until you press Ctrl-C',
  flags: { once: flag.boolean('renews it only once') },
  async run(call, { once, 'write-out': writeOut }) {
    const id = leaseOf(call.args, 'lease keep-alive command needs lease ID as argument');
    /** Returns the seconds that the lease now lasts. 0: it is gone. */
    const renew = async (etcd: EtcdClient) => {
      const answer = await renewed(etcd, id);
      const { ttl } = answer;
      const json = { ...headerJson(answer), ID: id, TTL: ttl };
      if (ttl > 0n) await show(call, { simple: [`${nameOf(id)} keepalived with TTL(${ttl})`], json });
      return Math.max(0, Number(ttl));
    };
    if (once) {
      if ((await call.etcd.ask(renew)) > 0) return;
      throw new EtcdctlExit('badConnection', 'etcdserver: requested lease not found');
    }
    await call.etcd.follow(async (etcd) => {
      for (let seconds = await renew(etcd); seconds > 0; seconds = await renew(etcd))
        await call.machine.clock.sleep(Math.min((seconds * 1000) / 3, pauseMsMax));
    });
    if (writeOut === 'simple') await call.print(`${nameOf(id)} expired or revoked.`);
  },
});

/** A lease can last for centuries, but a timer can't. */
const pauseMsMax = 3_600_000;

async function renewed(etcd: EtcdClient, id: bigint): Promise<Received<'LeaseResponse'>> {
  const stream = new AbortController();
  try {
    for await (const answer of etcd.leaseKeepAlive(onlyRequest({ id }), stream)) return answer;
    throw new Error('etcd has ended the stream without an answer');
  } finally {
    stream.abort();
  }
}

const digitsOf = (id: bigint) => id.toString(16).padStart(16, '0');
const nameOf = (id: bigint) => `lease ${digitsOf(id)}`;

function leaseOf(args: readonly string[], problem: string): bigint {
  const fail = (words: string) => badArguments(`bad lease ID arg (${words}), expecting ID in Hex`);
  return numberOf(onlyArgument(args, problem), 'lease', fail);
}

const failed = (verb: string) => (error: unknown) => {
  throw error instanceof ConnectError ? new Error(`failed to ${verb} lease (${error.rawMessage})`) : error;
};
