import type { RecordedLine } from '../../../src/editor/book/index.ts';
import type { OutputRule } from './rules.ts';
import { containsAny } from './trim.ts';

/** What differs between two plays of the same lesson. They are masked in this order. */
const volatile: readonly RegExp[] = [
  /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/g, // a UID
  /\b[a-z\d]{6}(?=\.[a-z\d]{16}\b)|(?<=bootstrap:|bootstrap token ")[a-z\d]{6}/g, // the id of a bootstrap token
  /\b\d{4}[-/]\d\d[-/]\d\d(?:[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z| ?[+-]\d\d:?\d\d(?: [A-Z+-][A-Z\d:+-]+\b)?)?)?/g, // 2027-01-02T05:48:59Z
  /\b(?:[A-Z][a-z]{2},? )?(?:\d+ )?(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) \d[\d:, +-]*\d/g, // Sat, 02 Jan 2027 …
  /\b[IWE]\d{4} [\d:.]+ \d+/g, // klog's date, time and process
  /\b\d\d:\d\d:\d\d(?:\.\d+)?/g,
  /(?<=[-=])[bcdfghj-np-tv-xz24-9]{5,10}(?![a-z\d])/g, // kubia-86459c5595-fhh78
  /\b[\da-f]{7,}\b/g, // the id of a container, an image or a commit
  /(?<=KUBE-(?:SEP|SVC|EXT)-)\w+/g, // kube-proxy's chains
  /\b(?:10|127|172|192)(?:\.\d+){3}\b/g, // an address in the cluster
  /(?<=\b(?:node|etcd)-)[1-3]\b/g, // chance picks among equal nodes, and etcd's leader
  /(?:Less than a|About an?|\b\d+) (?:(?:milli)?second|minute|hour|day|week|month|year)s?/g, // Docker's ages
  /\b(?:\d+(?:\.\d+)?(?: ?ms|[µn]s|[smhdy]))+\b/g, // 7m6s
  /\b\d+(?:\.\d+)? ?(?:[kKMG]i?B|B|bytes)\b/g, // the size of a file, which depends on its line ends
  /(?<=resourceVersion"?: ?"|milliseconds=)\d+/g,
  /(?<![\d.])\d{5,}\b/g, // a port that was free
];
/** How often an event has happened so far. */
const eventCount = / \(x\d+ over \w+\)/g;
/** The end of a longer line may have been cut, at a place that depends on its names. */
const comparedLengthMax = 300;
/** What `kubectl apply` says about an object. */
const applyVerdict = / (?:created|configured|unchanged)$/;
/** What Docker prints only the first time, or only later: a pull, and the work or the cache of a build's step. */
const dockerWork = /^(?:Unable to find image|\S+: (?:Pull|Already exists)|Digest:|Status: Downloaded| ---> [A-Z])/;

/** A line with `*` for each generated name, address, id, size and time. */
export function maskLine(line: string): string {
  const spaced = line.replaceAll(/\s+/g, ' ').replaceAll(/-{3,}/g, '---').replace(eventCount, '').trim();
  return volatile.reduce((text, pattern) => text.replace(pattern, '*'), spaced);
}

/**
 * The lines that only the recording has (`-`), and those that only the new output has (`+`). Their order is free,
 * because lists are sorted by generated names. followsDetour: a wrong turn may have done the same work before.
 */
export function diffOutput(
  recorded: readonly RecordedLine[],
  printed: readonly RecordedLine[],
  { varies, ignore }: OutputRule,
  followsDetour = false,
): readonly string[] {
  if (varies.includes('all')) return [];
  const isCompared = ({ kind, text }: RecordedLine): boolean => {
    if (text === '' || containsAny(text, ignore)) return false;
    if (followsDetour && dockerWork.test(text)) return false;
    return kind === 'marked' || !varies.includes('unmarked');
  };
  const keyOf = ({ text }: RecordedLine): string => {
    const masked = maskLine(followsDetour ? text.replace(applyVerdict, ' applied') : text);
    return (varies.includes('numbers') ? masked.replaceAll(/[\d*][\d.*]*/g, '*') : masked).slice(0, comparedLengthMax);
  };

  const allowsMore = varies.includes('length') || varies.includes('unmarked');
  const unmatched = printed.filter(isCompared).map((line) => ({ text: line.text, key: keyOf(line) }));
  const gone: string[] = [];
  for (const line of recorded.filter(isCompared)) {
    const index = unmatched.map(({ key }) => key).indexOf(keyOf(line));
    if (index < 0) gone.push(`- ${line.text}`);
    else if (!allowsMore) unmatched.splice(index, 1);
  }
  return allowsMore ? gone : [...gone, ...unmatched.map(({ text }) => `+ ${text}`)];
}
