import { ownValue } from '../../base/index.ts';
import type { Process } from '../kernel/process/process.ts';
import { unsupported } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';
import { warnOfFlag } from '../lib/error-messages.ts';
import { words } from '../lib/words.ts';

/** The parts of dig's report, which +PART and +noPART switch. */
const parts = ['cmd', 'comments', 'question', 'answer', 'authority', 'additional', 'stats'];
const switchNames = [...parts, 'all', 'short', 'search', 'tcp', 'edns'];
const aliases = { vc: 'tcp', defname: 'search' };
/** The answer is usable without these. That is not so for +trace, +nssearch, +yaml, +tls and +https. */
const unappliedNames = words(`
  aaflag aaonly adflag badcookie besteffort cdflag class cookie crypto dnssec do domain ednsflags ednsnegotiation
  ednsopt expandaaaa expire fail identify idn idnin idnout ignore keepalive keepopen multiline ndots nsid onesoa opcode
  padding qid qr raflag rdflag recurse rrcomments showbadcookie showsearch split subnet tcflag ttlid ttlunits
  unknownformat zflag`);
const allNames = [...switchNames, 'timeout', 'tries', 'retry', 'bufsize', ...unappliedNames];
/** What the lab's dig always does. */
const defaults = [
  'recurse',
  'rec',
  'nocookie',
  'nodnssec',
  'notrace',
  'nonssearch',
  'noyaml',
  'notls',
  'nohttps',
  'nomultiline',
  'ttlid',
  'class',
];

/** The end of dig's help. */
export const digDetails = `Options with a plus sign. +noNAME turns a switch off:
  +short      Print only the values of the answer
  +search     Try the search domains of /etc/resolv.conf
  +tcp        Ask over TCP
  +noedns     Ask without EDNS
  +bufsize=N  Accept UDP answers of up to N bytes
  +timeout=N  Wait N seconds for an answer
  +tries=N    Ask up to N times. +retry=N leaves out the first time
Parts of the report, as in +noall +answer:
  +all ${parts.map((part) => `+${part}`).join(' ')}`;

/** What dig's options with a plus sign ask for. */
export interface DigSettings {
  /** The parts to show, and `short`, `search`, `edns` and `tcp`. */
  readonly switches: ReadonlySet<string>;
  readonly tries: number;
  readonly timeoutMs: number;
  readonly udpBytes: number;
}

/** Reads words such as `+noall` and `+tries=1`, in their order. Throws UsageError. */
export function readDigSettings(process: Process, args: readonly string[]): DigSettings {
  const switches = new Set([...parts, 'edns']);
  let [tries, seconds, udpBytes] = [3, 5, 1232];
  for (const word of args.filter((each) => !defaults.includes(each.slice(1)))) {
    const [, no, written = '', value] = /^\+(no)?(\w+)(?:=(.+))?$/.exec(word) ?? [];
    const name =
      ownValue(aliases, written) ?? allNames.find((known) => written.length > 1 && known.startsWith(written)) ?? '';
    if (value === undefined && switchNames.includes(name))
      for (const each of name === 'all' ? parts : [name]) switches[no ? 'delete' : 'add'](each);
    else if (value !== undefined && name === 'tries') tries = parseCount(value, 0);
    else if (value !== undefined && name === 'retry') tries = parseCount(value, 0) + 1;
    else if (value !== undefined && name === 'timeout') seconds = parseCount(value, 0) || 1;
    else if (name === 'bufsize') udpBytes = Math.min(parseCount(value ?? '1232', 0), 65_535);
    else if (name === 'edns' || unappliedNames.includes(name)) warnOfFlag(process, word);
    else throw unsupported(word);
  }
  return { switches, tries, timeoutMs: seconds * 1000, udpBytes };
}
