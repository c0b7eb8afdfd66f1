import { randomBytes, randomUUID } from 'node:crypto';
import type { Random } from '../world.ts';

export const realRandom: Random = {
  next: () => Math.random(),
  // Node.js joins the text from twenty pieces, and keeps them all until something reads it.
  uuid: () => randomUUID().toLowerCase(),
  bytes: (length) => randomBytes(length),
};
