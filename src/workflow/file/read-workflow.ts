import { isMap, isNode, isPair, isScalar, isSeq, LineCounter, parseDocument, visit } from 'yaml';
import { closest, messageOf } from '../../base/index.ts';
import { expressionProblem } from './expressions.ts';
import type { Job, Step, Workflow } from './workflow.ts';

/** Lines count from 1. */
export interface Problem {
  readonly line: number;
  readonly message: string;
}

type Path = readonly (string | number)[];
type Fields = Readonly<Record<string, unknown>>;

/** What the checks share. */
interface Reader {
  lineOf(path: Path): number;
  complain(path: Path, message: string): void;
}

const shared = 'name if env continue-on-error timeout-minutes';
const keysOf = {
  workflow: 'name run-name on permissions env defaults concurrency jobs',
  job: `${shared} needs runs-on container services environment permissions concurrency strategy outputs defaults steps uses with secrets`,
  step: `${shared} id uses with run shell working-directory`,
  strategy: 'matrix fail-fast max-parallel',
};

/** Reads and checks a workflow file. The messages are GitHub's where it has one. Never throws. */
export function readWorkflow(
  text: string,
): { readonly workflow: Workflow } | { readonly problems: readonly Problem[] } {
  const lineCounter = new LineCounter();
  const document = parseDocument(text.replaceAll('\r\n', '\n'), { lineCounter, prettyErrors: false });
  const lineAt = (node: unknown) => lineCounter.linePos(isNode(node) ? (node.range?.[0] ?? 0) : 0).line || 1;
  const [error] = document.errors;
  if (error !== undefined)
    return { problems: [{ line: lineCounter.linePos(error.pos[0]).line, message: `Invalid YAML: ${error.message}` }] };
  const problems: Problem[] = [];
  visit(document, {
    Scalar(role, node, parents) {
      const pair = parents.at(-1);
      if (role === 'key' || typeof node.value !== 'string') return;
      const message = expressionProblem(node.value, isPair(pair) && String(pair.key) === 'if');
      if (message !== undefined) problems.push({ line: lineAt(node), message });
    },
  });
  const lineOf = (path: Path): number => {
    if (path.length === 0) return 1;
    const parent = document.getIn(path.slice(0, -1), true);
    const last = String(path.at(-1));
    const key = isMap(parent) && parent.items.find(({ key }) => isScalar(key) && String(key.value) === last)?.key;
    const node = isSeq(parent) ? parent.items[Number(last)] : key;
    return node ? lineAt(node) : lineOf(path.slice(0, -1));
  };
  const complain = (path: Path, message: string) => void problems.push({ line: lineOf(path), message });
  try {
    const workflow = readTop(document.toJS(), { lineOf, complain });
    return problems.length === 0 ? { workflow } : { problems: problems.sort((a, b) => a.line - b.line) };
  } catch (thrown) {
    return { problems: [{ line: 1, message: `Invalid YAML: ${messageOf(thrown)}` }] }; // too many aliases
  }
}

function readTop(value: unknown, reader: Reader): Workflow {
  const top = fieldsOf(value, [], reader, 'workflow');
  const { on, name } = top;
  if (on == null) reader.complain([], 'Required property is missing: on');
  const jobs = Object.entries(fieldsOf(top['jobs'], ['jobs'], reader)).map(([id, job]) => readJob(id, job, reader));
  if (jobs.length === 0) reader.complain(['jobs'], 'The workflow must contain at least one job.');
  const isNames = typeof on !== 'object' || Array.isArray(on);
  return {
    ...top,
    name: name == null ? undefined : String(name),
    events: isNames ? Object.fromEntries([on].flat().map((event) => [event, null])) : { ...on },
    jobs: inOrder(jobs, reader),
  };
}

function readJob(id: string, value: unknown, reader: Reader): Job {
  const path = ['jobs', id];
  const job = fieldsOf(value, path, reader, 'job');
  const steps = Array.isArray(job['steps']) ? job['steps'] : [];
  fieldsOf(job['strategy'], [...path, 'strategy'], reader, 'strategy');
  if (job['uses'] == null && job['runs-on'] == null) reader.complain(path, 'Required property is missing: runs-on');
  if (job['uses'] == null && steps.length === 0) reader.complain([...path, 'steps'], 'A job needs a list of steps');
  return {
    ...job,
    id,
    line: reader.lineOf(path),
    needs: [job['needs'] ?? []].flat().map(String),
    steps: steps.map((step, index) => readStep(step, [...path, 'steps', index], reader)),
  };
}

function readStep(value: unknown, path: Path, reader: Reader): Step {
  const step = fieldsOf(value, path, reader, 'step');
  const { run, uses } = step;
  if ((run == null) === (uses == null)) reader.complain(path, "A step needs either 'run' or 'uses'");
  else if (typeof run === 'object' && run !== null)
    reader.complain(
      [...path, 'run'],
      "'run' must be a text. If the command has a colon in it, write 'run: |' and put it on the next line",
    );
  else if (uses != null && (typeof uses !== 'string' || !/^(\.\/|docker:\/\/|[^/@]+\/[^@]+@.)/.test(uses)))
    reader.complain([...path, 'uses'], `Expected format {org}/{repo}[/path]@ref. Actual '${String(uses)}'`);
  return { ...step, line: reader.lineOf(path) };
}

/** The fields of a mapping, without the empty ones. With a kind, it complains about keys that this kind lacks. */
function fieldsOf(value: unknown, path: Path, reader: Reader, kind?: keyof typeof keysOf): Fields {
  if (value != null && (typeof value !== 'object' || Array.isArray(value))) {
    reader.complain(path, 'A mapping was expected');
    return {};
  }
  const pairs = Object.entries(value ?? {});
  if (kind === undefined) return Object.fromEntries(pairs);
  const known = keysOf[kind].split(' ');
  for (const [key, item] of pairs) {
    const meant = closest(key, known);
    if (!known.includes(key))
      reader.complain([...path, key], `Unexpected value '${key}'${meant ? `. Did you mean '${meant}'?` : ''}`);
    else if (['env', 'with', 'outputs'].includes(key) && !(typeof item === 'string' && item.startsWith('${{')))
      fieldsOf(item, [...path, key], reader);
  }
  return Object.fromEntries(pairs.filter(([, item]) => item !== null));
}

/** The order of the file, except that a job waits for those that it needs. */
function inOrder(jobs: readonly Job[], { complain }: Reader): readonly Job[] {
  const waiting = new Map(jobs.map((job) => [job.id, job]));
  for (const { id, needs } of jobs)
    for (const need of needs.filter((name) => !waiting.has(name)))
      complain(['jobs', id, 'needs'], `Job '${id}' depends on unknown job '${need}'.`);
  const ordered: Job[] = [];
  for (;;) {
    const next = [...waiting.values()].find(({ needs }) => !needs.some((need) => waiting.has(need)));
    if (next === undefined) break;
    waiting.delete(next.id);
    ordered.push(next);
  }
  for (const id of waiting.keys())
    complain(['jobs', id, 'needs'], `Job '${id}' can never start: the jobs that it needs wait for each other.`);
  return ordered;
}
