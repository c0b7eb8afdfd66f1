// Which of Apache's directives the lab follows, and which it may ignore. It refuses all others.
import { words } from '../../linux/lib/index.ts';
import { readLifetime } from './expires.ts';
import { readTlsVersions } from './tls-versions.ts';

/** How a directive that works is written. */
export interface Form {
  /**
   * `server`: outside the sections for paths. `section`: only inside them. `anywhere`: in both. Any other word is the
   * class of AllowOverride that also allows it in a `.htaccess`.
   */
  readonly place: string;
  readonly argsMin: number;
}

/** By place, then by the least number of arguments. */
const working: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  server: {
    1: `listen serverroot pidfile user group define undefine typesconfig servertokens documentroot
      servername serveralias accessfilename allowencodedslashes proxyrequests proxytimeout sslengine sslcertificatefile
      sslcertificatekeyfile sslprotocol limitrequestfields limitrequestfieldsize limitrequestline
      <virtualhost <directory <directorymatch <location <locationmatch <proxy`,
    2: 'loadmodule alias scriptalias',
  },
  section: { 1: 'allowoverride' },
  anywhere: { 1: 'proxypass proxypassreverse proxypreservehost include includeoptional usecanonicalname' },
  all: { 1: 'limitrequestbody <files <filesmatch <limit <limitexcept' },
  authconfig: {
    0: '<requireall <requireany',
    1: 'require authtype authname authuserfile authbasicprovider satisfy',
  },
  fileinfo: {
    1: 'rewriteengine rewritebase adddefaultcharset fileetag sethandler addoutputfilterbytype setoutputfilter',
    2: `rewritecond rewriterule redirect redirectmatch redirectpermanent redirecttemp errordocument header requestheader
      addtype`,
  },
  indexes: { 1: 'directoryindex directoryslash fallbackresource expiresactive expiresdefault', 2: 'expiresbytype' },
  limit: { 1: 'order', 2: 'allow deny' },
  options: { 1: 'options' },
};

const forms = new Map<string, Form>();
for (const [place, byCount] of Object.entries(working))
  for (const [count, names] of Object.entries(byCount))
    for (const name of words(names)) forms.set(name, { place, argsMin: Number(count) });

/** The form of a directive that works. The name is in lower case. */
export function formOf(name: string): Form | undefined {
  return forms.get(name);
}

/** They change the speed, the logs, the look of listings, or variables that only refused directives read. */
const tuning = new Set(
  words(`acceptfilter asyncrequestworkerfactor browsermatch browsermatchnocase bufferedlogs coredumpdirectory customlog
  defaultruntimedir defaulttype enablemmap enablesendfile errorlog errorlogformat extendedstatus flushmaxpipelined
  flushmaxthreshold globallog gracefulshutdowntimeout hostnamelookups keepalive keepalivetimeout
  listenbacklog listencoresbucketsratio listentcpdeferaccept logformat loglevel
  maxclients maxconnectionsperchild maxkeepaliverequests maxmemfree maxrequestsperchild maxrequestworkers maxspareservers
  maxsparethreads minspareservers minsparethreads mutex namevirtualhost passenv protocols protocolshonororder
  readbuffersize receivebuffersize requestreadtimeout scoreboardfile sendbuffersize serveradmin serverlimit
  serversignature setenv setenvif setenvifnocase startservers threadlimit threadsperchild threadstacksize timeout
  traceenable transferlog unsetenv addalt addaltbyencoding addaltbytype adddescription addicon addiconbyencoding
  addiconbytype defaulticon indexoptions indexorderdefault deflatebuffersize deflatecompressionlevel deflatefilternote
  deflatememlevel deflatewindowsize proxyiobuffersize proxyreceivebuffersize proxyvia sslcertificatechainfile
  sslciphersuite sslcompression sslhonorcipherorder ssloptions sslpassphrasedialog sslproxyciphersuite sslproxyengine
  sslproxyprotocol sslrandomseed sslsessioncache sslsessioncachetimeout sslsessiontickets sslstaplingcache sslusestapling`),
);

/** True for a directive that the lab ignores. The name is in lower case. */
export function onlyTunes(name: string): boolean {
  return tuning.has(name);
}

const header =
  /^(?:always |onsuccess )?(?:unset \S+|(?:set|add|append|merge|setifempty) \S+ (?!expr=)[^%\n]*)(?: early)?$/i;
const byte = String.raw`(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)`;
/** The first numbers of an address, a CIDR, or anything of IPv6, which no client has. */
const addresses = String.raw`(?: (?:${byte}(?:\.${byte}){0,3}|${byte}(?:\.${byte}){3}/(?:3[0-2]|[12]?\d)|[\da-f]*:[\da-f:/]*))+`;
const fromAddresses = new RegExp(`^from(?: all| localhost|${addresses.slice(0, -1)})+$`, 'i');
const compression = /^(?:(?:DEFLATE|BROTLI_COMPRESS);?)+(?: |$)/i;

/** By directive: the arguments with which it works, if it has others too. */
const workingArguments = new Map([
  ['<virtualhost', /^(?:(?:\*|_default_|0\.0\.0\.0|\[::\])(?::(?:\d+|\*))?(?: |$))+$/],
  ['addoutputfilterbytype', compression],
  ['allow', fromAddresses],
  ['authbasicprovider', /^file$/],
  ['authtype', /^(?:basic|none)$/i],
  ['deny', fromAddresses],
  ['directoryslash', /^on$/i],
  ['fileetag', /^(?:none|mtime size)$/i],
  ['header', header],
  ['proxypass', /^(?:\/\S* )?(?:!$|(?:http|ws):\/\/)/i],
  ['proxyrequests', /^off$/i],
  ['redirect', /^(?:(?:permanent|temp|seeother|30\d) )?\/\S* \S+$|^(?:gone|[45]\d\d) \/\S*$/i],
  ['requestheader', header],
  [
    'require',
    new RegExp(`^(?:not )?(?:all (?:granted|denied)|local|valid-user|(?:user|method) .+|ip${addresses})$`, 'i'),
  ],
  ['sethandler', /^(?:server-status|none)$/i],
  ['setoutputfilter', compression],
  ['usecanonicalname', /^off$/i],
]);

/** False if a directive that works has arguments that the lab can't follow. */
export function worksWith(name: string, args: readonly string[]): boolean {
  if (name === 'expiresbytype' || name === 'expiresdefault') return readLifetime(args.at(-1) ?? '') !== undefined;
  if (name === 'sslprotocol') return readTlsVersions(args).length > 0;
  const hasCondition = name.endsWith('header') && args.some((arg) => /^(?:env|expr)=/i.test(arg));
  return !hasCondition && workingArguments.get(name)?.test(args.join(' ')) !== false;
}
