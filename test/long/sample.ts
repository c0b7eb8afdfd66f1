const dayMs = 86_400_000;
/** Without SEED, each day has another sample. */
export const seed: number = Number(process.env['SEED'] ?? Math.floor(Date.now() / dayMs));

/**
 * At most `countMax` of the items, spread evenly. Consecutive seeds go through all of them, and SAMPLE=all takes all at
 * once. Prints how to repeat the choice.
 */
export function sampleOf<T>(what: string, items: readonly T[], countMax: number): readonly T[] {
  if (process.env['SAMPLE'] === 'all') return items;
  const stride = Math.ceil(items.length / countMax);
  const sample = items.filter((_, index) => index % stride === seed % stride);
  console.log(`${what}: ${sample.length} of ${items.length}. SEED=${seed} repeats this sample; SAMPLE=all takes all`);
  return sample;
}
