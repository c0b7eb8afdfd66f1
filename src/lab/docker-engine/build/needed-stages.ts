import { refuse } from '../docker-error.ts';
import type { Instruction } from '../../../formats/index.ts';

/**
 * The instructions for a target, or for the last stage if it is empty. As with BuildKit, a stage that the target does
 * not use is not built: Dockerfiles rely on that. Only its FROM stays, in `skipped`, because stages have numbers.
 */
export function neededFor(
  all: readonly Instruction[],
  target: string,
): { readonly instructions: readonly Instruction[]; readonly skipped: ReadonlySet<Instruction> } {
  const starts = all.flatMap(({ name }, index) => (name === 'FROM' ? index : []));
  const stages = starts.map((start, index) => all.slice(start, starts[index + 1]));
  const names = stages.map(([from]) => from?.rest.toLowerCase().split(/[ \t]+/)[2]);
  const last = target === '' ? stages.length - 1 : names.indexOf(target.toLowerCase());
  if (target !== '' && last < 0) refuse(400, `target stage "${target}" could not be found`);
  const needed = new Set([last]);
  for (const index of needed)
    for (const source of stages[index]?.flatMap(sourcesOf) ?? [])
      for (let other = 0; other < index; other++)
        // A name with a variable may mean any stage.
        if (source === names[other] || source === String(other) || /^[^:]*\$/.test(source)) needed.add(other);
  const kept = stages.slice(0, last + 1).map((stage, index) => (needed.has(index) ? stage : stage.slice(0, 1)));
  return {
    instructions: [...all.slice(0, starts[0]), ...kept.flat()],
    skipped: new Set(kept.filter((_, index) => !needed.has(index)).flat()),
  };
}

/** The stages or images that an instruction reads. */
function sourcesOf({ name, rest, flags, mounts }: Instruction): readonly string[] {
  const ofMounts = mounts.map((text) => /(?:^|,)from=([^,]*)/.exec(text)?.[1]);
  const sources = name === 'FROM' ? rest.split(/[ \t]/, 1) : [flags.get('from'), ...ofMounts];
  return sources.flatMap((source) => source?.toLowerCase().replace(/["']/g, '') ?? []);
}
