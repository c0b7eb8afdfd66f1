import type { Recipe, RecipeMachine } from './find-recipes.ts';
import { type PairedImage, pairImages, type PairRequest } from './pair-images.ts';

/** What a project's files alone tell about its images. */
export interface GuessedPairs {
  readonly pairs: readonly PairedImage[];
  /** The recipes that a question about an image would offer. */
  readonly offered: readonly Recipe[];
  /** The images that are neither built nor asked about. */
  readonly pulled: readonly string[];
}

/** Pairs images with Dockerfiles as a run does, but asks nothing. */
export async function guessPairs(machine: RecipeMachine, request: PairRequest): Promise<GuessedPairs> {
  const unclear = new Map<string, readonly Recipe[]>();
  const pairing = await pairImages(machine, request, async (image, recipes) => {
    unclear.set(image, recipes);
    return recipes.length;
  });
  const pairs = pairing?.pairs ?? [];
  const pulled = request.images.filter((image) => !unclear.has(image) && !pairs.some((pair) => pair.image === image));
  return { pairs, offered: [...unclear.values()].flat(), pulled };
}
