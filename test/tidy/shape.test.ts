import { describe, expect, it } from 'vitest';
import { readSourceFiles, type SourceFile, type SourceImport } from '../support/source-files.ts';

/** Wholes whose parts point back to them. Only imports of their types may close a circle. */
const wholes = [
  'src/linux/kernel/files/file-system.ts', // a link in /proc leads into another file system
  'src/linux/kernel/process/system.ts', // a process runs in a system
  'src/images/redis/redis-state.ts', // commands work on the server that runs them
  'src/linux/shell/shell.ts', // the grammar is recursive
  'src/lab/docker-engine/engine.ts', // a container uses the engine that lists it
];

const functionLinesMax = 150;

/** Functions that are modules: they hold the state that the small functions inside them share. */
const modules = ['src/editor/extension/cluster/lab/cluster-lifecycle.ts: createCluster'];

const sources = readSourceFiles('src', 'webview');

describe('the code keeps its shape', () => {
  it('has no circle of imports of code', () => {
    expect(findCircle(({ typeOnly }) => !typeOnly)).toEqual([]);
  });

  it('has no circle of imports of types', () => {
    const counts = ({ typeOnly, target = '' }: SourceImport) => !typeOnly || !wholes.includes(target);
    expect(findCircle(counts)).toEqual([]);
  });

  it(`has no function of more than ${functionLinesMax} lines`, () => {
    expect(sources.flatMap(longFunctions).filter((name) => !modules.includes(name))).toEqual([]);
  });
});

/** The first line of a function, an arrow function or a method, up to its name. */
const functionStart =
  /^(?:export )?(?:async )?function\*? (\w+)|^(?:export )?const (\w+)\b.*(?:=> \{|= (?:async )?\()$|^ {2}(?:(?:private|protected|static|async|override|get) )*(?!(?:if|for|while|switch|return)\b)(\w+)(?:<.*>)?\((?:.*\{)?$/;

/** The formatter puts the end of a function at the depth of its start, so no parser is needed. */
function longFunctions({ path, code }: SourceFile): string[] {
  const lines = code.split('\n');
  return lines.flatMap((line, start) => {
    const match = functionStart.exec(line);
    if (match === null) return [];
    const end = line.startsWith(' ') ? /^ {2}[})]+[;,]? *$/ : /^[})]+;? *$/;
    const length = lines.slice(start).findIndex((each) => end.test(each)) + 1;
    return length > functionLinesMax ? `${path}: ${match[1] ?? match[2] ?? match[3]}` : [];
  });
}

/** The files of one circle among the imports that count, or none. */
function findCircle(counts: (item: SourceImport) => boolean): string[] {
  const graph = new Map(
    sources.map(({ path, imports }) => [path, imports.flatMap((item) => (counts(item) && item.target) || [])]),
  );
  const done = new Set<string>();
  const visit = (file: string, trail: readonly string[]): string[] => {
    const at = trail.indexOf(file);
    if (at >= 0) return [...trail.slice(at), file];
    if (done.has(file)) return [];
    for (const next of graph.get(file) ?? []) {
      const circle = visit(next, [...trail, file]);
      if (circle.length > 0) return circle;
    }
    done.add(file);
    return [];
  };
  for (const file of graph.keys()) {
    const circle = visit(file, []);
    if (circle.length > 0) return circle;
  }
  return [];
}
