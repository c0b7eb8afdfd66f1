import type { Row } from './row.ts';
import type { Growth } from './large-store.ts';

const rounds = 3;

/** Measures a store on disk with 200,000 objects: the speed of writes, the delay by a snapshot, the time to open it. */
export async function measureLargeStore(run: (what: string) => Promise<unknown>): Promise<Row[]> {
  const { writesEarly, writesLate, partsMs } = (await run('grow')) as Growth;
  const pauseMs = Math.max(...partsMs);
  const wallMs = async (what: string) => ((await run(what)) as { readonly wallMs: number }).wallMs;
  const opening: number[] = [];
  const parsing: number[] = [];
  for (let round = 0; round < rounds; round++) {
    opening.push(await wallMs('open'));
    parsing.push(await wallMs('parse'));
  }
  const [ours, peer] = [Math.min(...opening), Math.min(...parsing)];
  return [
    {
      id: 'durable writes by CPU second with 200,000 objects there; peer: with few',
      ours: writesLate,
      peer: writesEarly,
      unit: 'writes/s',
      ratio: writesLate / writesEarly,
    },
    {
      id: `longest turn of a snapshot, by CPU (${partsMs.length} turns)`,
      ours: pauseMs,
      peer: null,
      unit: 'ms',
      ratio: null,
    },
    {
      id: 'opening a store of 200,000 objects; peer: reading and parsing the same objects',
      ours,
      peer,
      unit: 'ms',
      ratio: peer / ours,
    },
  ];
}
