import { isStackOverflow } from '../caught-error.ts';
import { isWordAt } from './characters.ts';
import { type Assertion, type Node, RegexError, type Takes } from './syntax-tree.ts';
import { parsePattern } from './parse.ts';

type Instruction =
  | { readonly kind: 'take'; readonly takes: Takes }
  | { readonly kind: 'assert'; readonly assertion: Assertion }
  | { readonly kind: 'split'; first: number; second: number }
  /** Saves where a group begins (even slot) or ends (odd slot). */
  | { readonly kind: 'save'; readonly slot: number }
  | { readonly kind: 'jump'; to: number }
  | { readonly kind: 'match' };

/** The largest number of instructions that one pattern may compile to. */
const programSizeMax = 50_000;
/** Parsing needs about 250 bytes for each letter, so a longer pattern is refused before that. */
const patternLengthMax = 10 * programSizeMax;
const rememberedMax = 500;
/** Larger patterns are not remembered, because they need much memory. */
const rememberedSizeMax = 1000;

/** A compiled pattern. Matching time grows only in proportion to the lengths of the text and the pattern. */
export interface Regex {
  /** The number of instructions, with the edges of groups. One letter of a text costs at most this many steps. */
  readonly size: number;
  /** True if the pattern matches anywhere in the text. */
  test(text: string): boolean;
  /** Finds up to `limit` matches from left to right, without overlaps. A negative limit finds all. */
  findAll(text: string, limit: number): string[];
  /**
   * Prepares a search for the leftmost match at `from` or later, and the longest that begins there.
   * unicodeWords: word boundaries count the letters of all scripts.
   */
  searchLongest(text: string, from: number, unicodeWords?: boolean): RegexSearch;
  /** The same for the match that Go prefers: earlier choices win, and `*?` takes as little as it can. */
  searchFirst(text: string, from: number, unicodeWords?: boolean): RegexSearch;
}

/** A search that the caller can pause and continue. */
export interface RegexSearch {
  /** Searches for about this many steps (one instruction at one letter). Returns true when the search is over. */
  run(steps: number): boolean;
  /** Start and end of the match and its groups: [start, end, start of group 1, …]. -1: the group did not match. */
  readonly match: readonly number[] | undefined;
}

const remembered = new Map<string, Regex>();

/**
 * Compiles a pattern in RE2's syntax. Throws RegexError. Kubernetes: Go's regexp. This engine is slower than RE2JS, but
 * it loads ten times faster and can pause in the middle of a long text.
 * wordEdges: \< matches the beginning of a word and \> its end. RE2 itself does not have these.
 * sizeMax: a lower limit of instructions, from 1,000 on, for callers that must compile quickly.
 */
export function compileRegex(
  pattern: string,
  options: { readonly wordEdges?: boolean; readonly sizeMax?: number } = {},
): Regex {
  const wordEdges = options.wordEdges === true;
  const key = `${wordEdges ? 'w' : 'r'}${pattern}`;
  const known = remembered.get(key);
  if (known !== undefined) return known;
  const { node, plain, size } = parseAndCompile(pattern, wordEdges, options.sizeMax);
  let grouped: Machine | undefined;
  const withGroups = () => (grouped ??= new Machine(compile(node, pattern, true)));
  const regex: Regex = {
    size,
    test(text) {
      const search = new Search(plain, text, 0, 'any');
      search.run(Infinity);
      return search.end >= 0;
    },
    findAll: (text, limit) => findAll(plain, text, limit),
    searchLongest: (text, from, unicodeWords) => new Search(withGroups(), text, from, 'longest', unicodeWords),
    searchFirst: (text, from, unicodeWords) => new Search(withGroups(), text, from, 'first', unicodeWords),
  };
  if (regex.size > rememberedSizeMax) return regex;
  if (remembered.size >= rememberedMax) remembered.clear();
  remembered.set(key, regex);
  return regex;
}

/** Go's error message for a pattern. Undefined if it is valid. */
export function patternProblem(pattern: string): string | undefined {
  try {
    compileRegex(pattern);
    return undefined;
  } catch (error) {
    if (error instanceof RegexError) return error.message;
    throw error;
  }
}

function parseAndCompile(pattern: string, wordEdges: boolean, sizeMax: number | undefined) {
  if (pattern.length > patternLengthMax) throw new RegexError('expression too large', pattern);
  try {
    const node = parsePattern(pattern, wordEdges);
    const plain = new Machine(compile(node, pattern, false, sizeMax));
    return { node, plain, size: plain.program.length + groupEdges(node) };
  } catch (error) {
    if (isStackOverflow(error)) throw new RegexError('expression nests too deeply', pattern);
    throw error;
  }
}

/** The number of `save` instructions that a search with groups adds. */
function groupEdges(node: Node): number {
  if (node.kind === 'group') return 2 + groupEdges(node.node);
  if (node.kind === 'repeat') return (node.max === Infinity ? node.min + 1 : node.max) * groupEdges(node.node);
  return 'nodes' in node ? node.nodes.reduce((sum, part) => sum + groupEdges(part), 0) : 0;
}

function findAll(machine: Machine, text: string, limit: number): string[] {
  const matches: string[] = [];
  let from = 0;
  let previousEnd = -1;
  while (from <= text.length && (limit < 0 || matches.length < limit)) {
    const search = new Search(machine, text, from, 'first');
    search.run(Infinity);
    const { start, end } = search;
    if (end < 0) break;
    // An empty match directly after another match does not count.
    if (end > start || start !== previousEnd) matches.push(text.slice(start, end));
    previousEnd = end;
    from = end > start ? end : end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
  }
  return matches;
}

function compile(node: Node, pattern: string, keepsGroups: boolean, sizeMax = programSizeMax): readonly Instruction[] {
  const program: Instruction[] = [];
  const emit = <I extends Instruction>(instruction: I): I => {
    if (program.length >= sizeMax) throw new RegexError('expression too large', pattern);
    program.push(instruction);
    return instruction;
  };
  const loop = (inner: Node, greedy: boolean): void => {
    const split = emit({ kind: 'split', first: 0, second: 0 });
    const at = program.length - 1;
    add(inner);
    emit({ kind: 'jump', to: at });
    setSplit(split, at + 1, program.length, greedy);
  };
  // Some parts need no instruction, as in (?:){1000}, so the parts have a limit of their own.
  let partsLeft = 10 * sizeMax;
  const add = (part: Node): void => {
    if (--partsLeft < 0) throw new RegexError('expression too large', pattern);
    switch (part.kind) {
      case 'takes':
        emit({ kind: 'take', takes: part.takes });
        break;
      case 'assert':
        emit({ kind: 'assert', assertion: part.assertion });
        break;
      case 'group':
        if (keepsGroups) emit({ kind: 'save', slot: part.index * 2 });
        add(part.node);
        if (keepsGroups) emit({ kind: 'save', slot: part.index * 2 + 1 });
        break;
      case 'sequence':
        part.nodes.forEach(add);
        break;
      case 'choice': {
        const ends: { to: number }[] = [];
        for (const [index, option] of part.nodes.entries()) {
          if (index === part.nodes.length - 1) {
            add(option);
            break;
          }
          const split = emit({ kind: 'split', first: program.length + 1, second: 0 });
          add(option);
          ends.push(emit({ kind: 'jump', to: 0 }));
          split.second = program.length;
        }
        for (const end of ends) end.to = program.length;
        break;
      }
      case 'repeat': {
        for (let count = 0; count < part.min; count++) add(part.node);
        if (part.max === Infinity) {
          loop(part.node, part.greedy);
          break;
        }
        const splits: { split: { first: number; second: number }; at: number }[] = [];
        for (let count = part.min; count < part.max; count++) {
          const split = emit({ kind: 'split', first: 0, second: 0 });
          splits.push({ split, at: program.length });
          add(part.node);
        }
        for (const { split, at } of splits) setSplit(split, at, program.length, part.greedy);
      }
    }
  };
  add(node);
  emit({ kind: 'match' });
  return program;
}

function setSplit(split: { first: number; second: number }, inside: number, after: number, greedy: boolean): void {
  split.first = greedy ? inside : after;
  split.second = greedy ? after : inside;
}

/** The compiled instructions, and which of them the current step has reached. */
class Machine {
  readonly program: readonly Instruction[];
  /** For each instruction, the step that last reached it. A step follows an instruction only once. */
  readonly reached: Uint32Array;
  private step = 0;

  constructor(program: readonly Instruction[]) {
    this.program = program;
    this.reached = new Uint32Array(program.length);
  }

  /** Starts a new step and returns its number. */
  nextStep(): number {
    if (++this.step >= 0xffff_ffff) {
      this.reached.fill(0);
      this.step = 1;
    }
    return this.step;
  }
}

/** How a thread reached its place: where the match began, and the group edges that it passed, latest first. */
interface Path {
  readonly start: number;
  readonly slot: number;
  readonly at: number;
  readonly before: Path | undefined;
  /** The number of edges. */
  readonly length: number;
}

function withEdge(before: Path, slot: number, at: number): Path {
  return { start: before.start, slot, at, before, length: before.length + 1 };
}

/** The path with only the latest edge of each slot. Otherwise a group in a loop keeps an edge for each letter. */
function shortened(path: Path): Path {
  const latest = new Map<number, number>();
  let first = path;
  for (; first.before !== undefined; first = first.before)
    if (!latest.has(first.slot)) latest.set(first.slot, first.at);
  return [...latest].reduce((before, [slot, at]) => withEdge(before, slot, at), first);
}

/** Steps through a text with all threads at once. Kubernetes: Go's regexp, exec.go. */
class Search implements RegexSearch {
  end = -1;
  private readonly machine: Machine;
  private readonly text: string;
  /** any: only whether a match exists. first: the match that Go prefers. longest: the longest leftmost match. */
  private readonly wanted: 'any' | 'first' | 'longest';
  private readonly unicodeWords: boolean;
  private places: number[] = [];
  private paths: Path[] = [];
  private at: number;
  private found: Path | undefined;
  /** How many instructions were followed at the current letter. */
  private followed = 0;

  constructor(machine: Machine, text: string, from: number, wanted: Search['wanted'], unicodeWords = false) {
    this.machine = machine;
    this.text = text;
    this.at = from;
    this.wanted = wanted;
    this.unicodeWords = unicodeWords;
  }

  get start(): number {
    return this.found?.start ?? -1;
  }

  get match(): readonly number[] | undefined {
    if (this.found === undefined) return undefined;
    const match = [this.start, this.end];
    for (const part of this.machine.program) if (part.kind === 'save') match[part.slot] = -1;
    for (let path: Path | undefined = this.found; path !== undefined; path = path.before)
      if (match[path.slot] === -1) match[path.slot] = path.at;
    return match;
  }

  run(steps: number): boolean {
    const { text, machine } = this;
    const { program } = machine;
    const isLongest = this.wanted === 'longest';
    for (let left = steps; this.at <= text.length;) {
      if (left <= 0) return false;
      const step = machine.nextStep();
      this.followed = 0;
      const here: number[] = [];
      const herePaths: Path[] = [];
      for (let index = 0; index < this.places.length; index++)
        this.follow(step, this.places[index] as number, this.paths[index] as Path, here, herePaths);
      if (this.end < 0)
        this.follow(step, 0, { start: this.at, slot: 0, at: this.at, before: undefined, length: 0 }, here, herePaths);
      if (here.length === 0 && this.end >= 0) break;
      // Assertions and edges of groups take no letter, and are about four times cheaper.
      left -= Math.max(here.length + 1, this.followed >> 2);
      const point = text.codePointAt(this.at);
      const next: number[] = [];
      const nextPaths: Path[] = [];
      for (let index = 0; index < here.length; index++) {
        const place = here[index] as number;
        const path = herePaths[index] as Path;
        const instruction = program[place] as Instruction;
        if (isLongest && this.end >= 0 && path.start > this.start) continue;
        if (instruction.kind === 'match') {
          if (this.at <= this.end) continue; // another way to the same end
          this.found = path;
          this.end = this.at;
          if (isLongest) continue;
          break;
        }
        if (point === undefined || instruction.kind !== 'take' || !instruction.takes(point)) continue;
        next.push(place + 1);
        nextPaths.push(path);
      }
      this.places = next;
      this.paths = nextPaths;
      if (this.wanted === 'any' && this.end >= 0) break;
      this.at += point !== undefined && point > 0xffff ? 2 : 1;
    }
    this.at = text.length + 1;
    return true;
  }

  /** Follows jumps up to instructions that take a letter or end the match. Adds these to `here`, preferred first. */
  private follow(step: number, from: number, path: Path, here: number[], herePaths: Path[]): void {
    const { program, reached } = this.machine;
    const open = [from];
    let openPaths: Path[] | undefined; // has the same length as `open`; created at the first edge of a group
    for (let place = open.pop(); place !== undefined; place = open.pop()) {
      const known = openPaths?.pop() ?? path;
      if (reached[place] === step) continue;
      reached[place] = step;
      this.followed++;
      const instruction = program[place] as Instruction;
      switch (instruction.kind) {
        case 'jump':
          open.push(instruction.to);
          openPaths?.push(known);
          break;
        case 'split':
          open.push(instruction.second, instruction.first);
          openPaths?.push(known, known);
          break;
        case 'save':
          openPaths ??= new Array<Path>(open.length).fill(path);
          open.push(place + 1);
          openPaths.push(withEdge(this.bounded(known), instruction.slot, this.at));
          break;
        case 'assert':
          if (!holds(instruction.assertion, this.text, this.at, this.unicodeWords)) break;
          open.push(place + 1);
          openPaths?.push(known);
          break;
        default:
          here.push(place);
          herePaths.push(known);
      }
    }
  }

  private bounded(path: Path): Path {
    if (path.length < 1000 + 2 * this.machine.program.length) return path;
    this.followed += path.length;
    return shortened(path);
  }
}

function holds(assertion: Assertion, text: string, at: number, unicodeWords: boolean): boolean {
  switch (assertion) {
    case 'text-start':
      return at === 0;
    case 'text-end':
      return at === text.length;
    case 'line-start':
      return at === 0 || text.charCodeAt(at - 1) === 10;
    case 'line-end':
      return at === text.length || text.charCodeAt(at) === 10;
    default: {
      const before = isWordAt(text, at - 1, unicodeWords);
      const after = isWordAt(text, at, unicodeWords);
      switch (assertion) {
        case 'word-start':
          return after && !before;
        case 'word-end':
          return before && !after;
        default:
          return (before !== after) === (assertion === 'boundary');
      }
    }
  }
}
