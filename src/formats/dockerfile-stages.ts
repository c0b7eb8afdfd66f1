import { type Instruction, pairWordsOf, parseDockerfile, wordsOf } from './dockerfile.ts';

/**
 * The instructions for a target, or for the last stage if it is empty. As with BuildKit, a stage that the target does
 * not use is not built: Dockerfiles rely on that. Only its FROM stays, in `skipped`, because stages have numbers.
 * Undefined if there is no such target.
 */
export function neededFor(
  all: readonly Instruction[],
  target: string,
): { readonly instructions: readonly Instruction[]; readonly skipped: ReadonlySet<Instruction> } | undefined {
  const starts = all.flatMap(({ name }, index) => (name === 'FROM' ? index : []));
  const stages = starts.map((start, index) => all.slice(start, starts[index + 1]));
  const names = stages.map(([from]) => from?.rest.toLowerCase().split(/[ \t]+/)[2]);
  const last = target === '' ? stages.length - 1 : names.indexOf(target.toLowerCase());
  if (target !== '' && last < 0) return undefined;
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

/** The images from which the stages of a target start, each with its line. Throws DockerfileError. */
export function baseImagesOf(
  text: string,
  target = '',
  args: Readonly<Record<string, string>> = {},
): readonly { readonly image: string; readonly line: number }[] {
  const { instructions = [], skipped } = neededFor(parseDockerfile(text.replaceAll('\r\n', '\n')), target) ?? {};
  const variables = new Map<string, string>();
  const stages: (string | undefined)[] = [];
  return instructions.flatMap((instruction) => {
    const { name, rest, line } = instruction;
    if (name === 'ARG' && stages.length === 0)
      for (const [key = '', ...value] of pairWordsOf(rest, variables).map((word) => word.split('=')))
        variables.set(key, Object.hasOwn(args, key) ? String(args[key]) : value.join('='));
    if (name !== 'FROM') return [];

    const [image = '', , alias] = wordsOf(rest, variables);
    const isImage = image !== 'scratch' && !stages.includes(image.toLowerCase());
    stages.push(alias?.toLowerCase());
    return isImage && !skipped?.has(instruction) ? { image, line } : [];
  });
}

/** The stages or images that an instruction reads. */
function sourcesOf({ name, rest, flags, mounts }: Instruction): readonly string[] {
  const ofMounts = mounts.map((text) => /(?:^|,)from=([^,]*)/.exec(text)?.[1]);
  const sources = name === 'FROM' ? rest.split(/[ \t]/, 1) : [flags.get('from'), ...ofMounts];
  return sources.flatMap((source) => source?.toLowerCase().replace(/["']/g, '') ?? []);
}
