import { programDifferences, serverText } from '../../base/index.ts';
import { parseIpv4 } from '../../formats/index.ts';
import { type DnsRecord, type DnsType, dnsTypes, rcodes } from '../kernel/net/dns-message.ts';
import type { DnsReply, QueryOptions } from '../kernel/net/pod-network.ts';
import { NetworkError } from '../kernel/net/errors.ts';
import { formatCalendar } from '../lib/strftime.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { failAsOriginal } from '../kernel/process/difference-warning.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { fileErrorOf } from '../lib/server-start.ts';
import { parseCount } from '../lib/units.ts';
import { digDetails, readDigSettings } from './dig-flags.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

const onlyIpv4 = 'the network has only IPv4';

/** What BIND's tools say when nobody answers. */
const noServers = ';; no servers could be reached\n';
const reasons: Partial<Record<NetworkError['code'], string>> = {
  ECONNREFUSED: 'connection refused',
  EHOSTUNREACH: 'host unreachable',
};

interface Question extends QueryOptions {
  readonly name: string;
  readonly type: DnsType;
  readonly searches: boolean;
  /** How often the question is sent before the tool gives up. */
  readonly tries: number;
}

/** dig. Like the original, it uses the search domains only with +search. */
export const dig = defineCommand({
  summary: 'Ask a DNS server, and show its whole answer',
  usage: '[@SERVER] NAME [TYPE] [+OPTION]...',
  helpFlags: '-h',
  details: digDetails,
  flags: {
    query: flag.inOrder({
      type: flag.text('-t TYPE', 'The record type, such as A or SRV'),
      name: flag.text('-q NAME', 'The name to look up'),
      class: flag.text('-c CLASS', 'The class, which must be IN'),
    }),
    isReverse: flag.boolean('-x', 'NAME is an address: find its name'),
    serverPort: flag.text('-p PORT', "The server's port (default: 53)"),
    ipv4: flag.noEffect('-4', onlyIpv4),
    digrc: flag.noEffect('-r', 'no .digrc is ever read'),
    lacking: flag.notSimulated('-b ADDRESS, -d, -i, -m, -u'),
  },
  async run(process, { query, isReverse, serverPort }, operands) {
    const args = [...query.map(({ value }) => value), ...operands];
    const { switches, tries, timeoutMs, udpBytes } = readDigSettings(
      process,
      args.filter((arg) => arg.startsWith('+')),
    );
    const port = parseCount(serverPort ?? '53', 1);
    const words = args.filter((arg) => !/^[+@]|^IN$/i.test(arg));
    const type = words.map(typeNamed).find(Boolean) ?? (isReverse ? 'PTR' : 'A');
    const [name, ...others] = words.filter((word) => typeNamed(word) === undefined);
    if (name === undefined || others.length > 0)
      return process.complain(
        serverText(
          'Usage in this lab: dig [@server] [-p port] [type] name | -x address [+short] [+search] [+tcp] [+noall +answer] [+time=N] [+tries=N]',
        ),
      );
    const startMs = process.system.nowMs();
    const reply = await ask(process, {
      name: isReverse ? reverseName(name) : name,
      type,
      searches: switches.has('search'),
      tries,
      server: args.find((arg) => arg.startsWith('@'))?.slice(1),
      port,
      timeoutMs,
      overTcp: switches.has('tcp'),
      ...(switches.has('edns') ? { udpBytes } : {}),
    });
    if (reply === undefined) return 9;
    if (switches.has('short')) await process.print(reply.answers.map((record) => `${valueOf(record)}\n`).join(''));
    else await process.print(report(process, reply, type, startMs, port, switches));
    return 0;
  },
});

export const host = defineCommand({
  summary: 'Look up a name or an address in DNS',
  usage: 'NAME [SERVER]',
  flags: {
    type: flag.text('-t TYPE', 'The record type (default: A)'),
    overTcp: flag.boolean('-T', 'Ask over TCP'),
    seconds: flag.text('-W SECONDS', 'How long to wait for an answer (default: 5)'),
    retries: flag.text('-R N', 'How often to ask again (default: 1)'),
    ipv4: flag.noEffect('-4', onlyIpv4),
    lacking: flag.notSimulated('-a, -A, -c CLASS, -d, -i, -N DOTS, -r, -s, -U, -v, -w'),
  },
  async run(process, { type, overTcp, seconds, retries }, operands) {
    const [name, server] = operands;
    const wanted = typeNamed(type ?? 'A');
    if (name === undefined || wanted === undefined)
      return process.complain(serverText('Usage in this lab: host [-t type] name [server]'));
    const question = questionFor(name, wanted, server);
    const reply = await ask(process, {
      ...question,
      tries: parseCount(retries ?? '1', 0) + 1,
      timeoutMs: parseCount(seconds ?? '5', 1) * 1000,
      overTcp,
    });
    if (reply === undefined) return 1;
    if (reply.rcode !== 'NOERROR') {
      await process.print(`Host ${question.name} not found: ${rcodes.indexOf(reply.rcode)}(${reply.rcode})\n`);
      return 1;
    }
    const verbs: Partial<Record<DnsType, string>> = {
      A: 'has address',
      CNAME: 'is an alias for',
      PTR: 'domain name pointer',
      TXT: 'descriptive text',
    };
    for (const record of reply.answers)
      await process.print(`${record.name} ${verbs[record.type] ?? `has ${record.type} record`} ${valueOf(record)}\n`);
    if (reply.answers.length === 0 && type !== undefined)
      await process.print(`${reply.name} has no ${wanted} record\n`);
    return 0;
  },
});

/** nslookup of busybox, or else of BIND. Unlike busybox's, it reports a name that no domain has only once. */
export const nslookup = defineNslookup(
  (process) => hasBusybox(process) && !hasBind(process) && !process.system.spec.isLenient,
);

/** nslookup of busybox up to 1.28, which searches as other programs do. */
export const oldNslookup = defineNslookup(() => false);

const hasBind = ({ system }: Process): boolean => fileErrorOf(() => system.files.get('/usr/bin/dig')) === undefined;

function defineNslookup(needsFullName: (process: Process) => boolean): Program {
  return defineCommand({
    summary: 'Look up a name or an address in DNS',
    usage: 'NAME [SERVER]',
    syntax: 'words',
    flags: {
      typeName: flag.text('-type -ty -query -querytype -q TYPE', 'The record type (default: A)'),
      port: flag.text('-port PORT', "The server's port (default: 53)"),
      seconds: flag.text('-timeout SECONDS', 'How long to wait for an answer (default: 5)'),
      tries: flag.text('-retry N', 'How often to ask'),
      overTcp: flag.boolean('-vc', 'Ask over TCP'),
      search: flag.lastOf({
        on: flag.boolean('-search', 'Try the search domains (default)'),
        off: flag.boolean('-nosearch', 'Ask only for the name as it is written'),
      }),
      debugging: flag.notSimulated('-debug -deb, -nodebug -nodeb, -d2, -nod2, -stats, -silent -sil, -all'),
      switches: flag.notSimulated('-recurse -rec, -norecurse -norec, -novc, -fail, -nofail, -defname, -nodefname'),
      values: flag.notSimulated('-class -cl CLASS, -domain NAME, -ndots N, -t SECONDS, -retries N'),
    },
    async run(process, { typeName, port, seconds, tries, overTcp, search }, operands) {
      const [name, server] = operands;
      const type = typeNamed(typeName ?? 'A');
      if (name === undefined || type === undefined)
        return process.complain('Usage: nslookup [-type=QUERY_TYPE] HOST [DNS_SERVER]');
      const isSmall = hasBusybox(process);
      const question = questionFor(name, type, server);
      const settings = {
        searches: question.searches && search !== 'off',
        port: parseCount(port ?? '53', 1),
        timeoutMs: (parseCount(seconds ?? '0', 0) || 5) * 1000,
        tries: parseCount(tries ?? (isSmall ? '1' : '3'), 0),
        overTcp,
      };
      const reply = await ask(process, { ...question, ...settings }, isSmall);
      if (reply === undefined) return 1;
      const lines = reply.answers.map((record) => {
        if (record.type === 'A') return `Name:\t${record.name}\nAddress: ${record.address}`;
        const labels: Partial<Record<DnsType, string>> = {
          CNAME: 'canonical name',
          PTR: 'name',
          SRV: 'service',
          TXT: 'text',
        };
        return `${record.name}\t${labels[record.type] ?? 'origin'} = ${isSmall ? valueOf(record).replace(/\.$/, '') : valueOf(record)}`;
      });
      if (reply.rcode !== 'NOERROR') lines.push(`** server can't find ${question.name}: ${reply.rcode}`);
      else if (lines.length === 0) lines.push(`*** Can't find ${question.name}: No answer`);
      const heading = `Server:\t\t${reply.server}\nAddress:\t${reply.server}${isSmall ? ':' : '#'}${settings.port}\n\n`;
      const answer = `${lines.join('\n')}\n\n`;
      const fullName = reply.name.replace(/\.$/, '');
      const needsSearch = reply.rcode === 'NOERROR' && fullName.length > question.name.length;
      const misses =
        needsSearch && needsFullName(process) ? await busyboxMisses(process, { ...question, ...settings }) : '';
      if (misses === '') {
        await process.print(heading + answer);
        return reply.rcode === 'NOERROR' ? 0 : 1;
      }
      const output = heading + (question.name.includes('.') ? '' : answer) + misses;
      await failAsOriginal(process, programDifferences.shortLookup(output, fullName), 1);
      return 1;
    },
  });
}

/** busybox searches no name with a dot. For another name it asks all domains, and reports each one that lacks it. */
async function busyboxMisses(process: Process, question: Question): Promise<string> {
  const searched = process.system.network.searchNames(question.name).filter((name) => name !== question.name);
  let misses = '';
  for (const name of question.name.includes('.') ? [question.name] : searched) {
    const reply = await ask(process, { ...question, name, searches: false }, true);
    if (reply?.rcode === 'NXDOMAIN') misses += `** server can't find ${name}: NXDOMAIN\n\n`;
  }
  return misses;
}

export const getent = defineCommand({
  summary: 'Look up a name as programs do, in /etc/hosts and then in DNS',
  usage: 'hosts NAME',
  helpFlags: '-?',
  async run(process, _, operands) {
    const [database = '', name] = operands;
    if (!/^a?hosts(v4)?$/.test(database) || name === undefined)
      return process.complain(serverText('Usage in this lab: getent hosts NAME'));
    try {
      for (const ip of await process.block(process.system.network.lookup(name)))
        await process.print(`${ip.padEnd(15)} ${name}\n`);
      return 0;
    } catch (error) {
      if (error instanceof NetworkError) return 2;
      throw error;
    }
  },
});

function typeNamed(word: string): DnsType | undefined {
  return Object.hasOwn(dnsTypes, word.toUpperCase()) ? (word.toUpperCase() as DnsType) : undefined;
}

function reverseName(ip: string): string {
  return `${ip.split('.').reverse().join('.')}.in-addr.arpa.`;
}

/** host and nslookup ask for the name of an address. */
function questionFor(name: string, type: DnsType, server: string | undefined): Omit<Question, 'tries'> {
  return parseIpv4(name) === undefined
    ? { name, type, server, searches: true }
    : { name: reverseName(name), type: 'PTR', server, searches: false };
}

/** Tries the names until one exists. If no server answers, says so and returns undefined. */
async function ask(process: Process, question: Question, isBusybox = false): Promise<DnsReply | undefined> {
  const { network } = process.system;
  let { server } = question;
  for (let tries = 1; ; tries++) {
    try {
      if (server !== undefined) [server] = await process.block(network.lookup(server));
      let reply: DnsReply | undefined;
      for (const name of question.searches ? network.searchNames(question.name) : [question.name]) {
        reply = await process.block(network.query(name, question.type, { ...question, server }));
        if (reply.rcode !== 'NXDOMAIN') break;
      }
      if (question.searches && question.type === 'A' && server === undefined)
        network.reportLookup?.(question.name, reply?.rcode !== 'NXDOMAIN');
      return reply;
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      if (error.code === 'ENOTFOUND') {
        const isServer = server !== undefined && parseIpv4(server) === undefined;
        await process.complain(
          isServer ? `couldn't get address for '${server}': not found` : `'${question.name}' is not a legal name`,
        );
        return undefined;
      }
      const place = `${server ?? network.nameservers[0]}#${question.port ?? 53}`;
      if (!isBusybox)
        await process.print(`;; communications error to ${place}: ${reasons[error.code] ?? 'timed out'}\n`);
      if (tries < question.tries) continue;
      await process.print(isBusybox ? ';; connection timed out; no servers could be reached\n\n' : noServers);
      return undefined;
    }
  }
}

function report(
  process: Process,
  reply: DnsReply,
  type: DnsType,
  startMs: number,
  port: number,
  shown: ReadonlySet<string>,
): string {
  const { answers, authorities = [], additionals = [], server, udpBytes } = reply;
  const part = (name: string, text: string) => (shown.has(name) ? text : '');
  const section = (name: string, lines: string) =>
    lines && part(name, part('comments', `;; ${name.toUpperCase()} SECTION:\n`) + lines + part('comments', '\n'));
  const additionalCount = additionals.length + (udpBytes === undefined ? 0 : 1);
  const nowMs = process.system.nowMs();
  const command = `
; <<>> DiG, as simulated by Drydock <<>> ${process.args.slice(1).join(' ')}
;; global options: +cmd
`;
  const header = `;; Got answer:
;; ->>HEADER<<- opcode: QUERY, status: ${reply.rcode}, id: ${reply.id}
;; flags: qr${reply.isAuthoritative ? ' aa' : ''} rd; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: ${authorities.length}, ADDITIONAL: ${additionalCount}
;; WARNING: recursion requested but not available

${udpBytes === undefined ? '' : `;; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: ${udpBytes}\n`}`;
  const statistics = `;; Query time: ${Math.round(nowMs - startMs)} msec
;; SERVER: ${server}#${port}(${server}) (${reply.overTcp ? 'TCP' : 'UDP'})
;; WHEN: ${formatCalendar('%a %b %d %T UTC %Y', nowMs)}
;; MSG SIZE  rcvd: ${reply.bytes}

`;
  return [
    part('cmd', command),
    part('comments', header),
    section('question', `;${reply.name}.\tIN\t${type}\n`),
    section('answer', answers.map(lineOf).join('')),
    section('authority', authorities.map(lineOf).join('')),
    section('additional', additionals.map(lineOf).join('')),
    part('stats', statistics),
  ].join('');
}

function lineOf(record: DnsRecord): string {
  return `${record.name}.\t${record.ttl ?? 600}\tIN\t${record.type}\t${valueOf(record)}\n`;
}

function valueOf(record: DnsRecord): string {
  if (record.type === 'A') return record.address;
  if (record.type === 'TXT') return `"${record.text}"`;
  if (record.type === 'SOA') return `${record.target}. ${record.mailbox}. ${record.numbers.join(' ')}`;
  return `${record.type === 'SRV' ? `${record.priority} ${record.weight} ${record.port} ` : ''}${record.target}.`;
}
