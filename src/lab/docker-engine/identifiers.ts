import { encodeHex } from '../../base/index.ts';
import type { Random } from '../../platform/index.ts';
import { refuse } from './docker-error.ts';

const moods = 'bold brave bright calm clever eager gentle happy jolly keen lucky merry quiet swift tidy witty'.split(
  ' ',
);
const things = 'anchor beacon buoy compass ferry harbor helm keel mast oar pier rudder sail tide tug whale'.split(' ');

/** 64 hexadecimal digits. */
export const newId = (random: Random): string => encodeHex(random.bytes(32));

/** A name for a container that has none, like brave_anchor. */
export function newName(random: Random, isTaken: (name: string) => boolean): string {
  const base = [moods, things].map((words) => words[Math.floor(random.next() * words.length)]).join('_');
  let name = base;
  for (let number = 2; isTaken(name); number++) name = base + number;
  return name;
}

/** Throws DockerError if a container, volume or network can't have this name. */
export function checkName(kind: string, name: string): void {
  if (!/^[a-zA-Z0-9][\w.-]{0,127}$/.test(name))
    refuse(400, `Invalid ${kind} name (${name.slice(0, 200)}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`);
}

/** Finds a thing by the beginning of its id. Throws DockerError if several begin like this. */
export function byIdPrefix<T>(byId: ReadonlyMap<string, T>, prefix: string): T | undefined {
  const found = prefix === '' ? [] : [...byId].filter(([id]) => id.startsWith(prefix));
  return found.length > 1 ? refuse(400, `multiple IDs found with provided prefix: ${prefix}`) : found[0]?.[1];
}

/** A time as the API writes it. 0 means never. */
export const timeText = (ms: number): string => (ms === 0 ? '0001-01-01T00:00:00Z' : new Date(ms).toISOString());
