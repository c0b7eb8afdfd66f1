import { describe, expect, it } from 'vitest';
import {
  finishWork,
  identify,
  readSamples,
  SampleFiles,
  type SampleValue,
  Storage,
  type StorageLimits,
  stale,
} from '../../../src/images/prometheus/storage/index.ts';

const hourMs = 3_600_000;
const idOf = (job: string) => identify(Object.entries({ __name__: 'up', job }));

/** Starts a storage on files in memory. `flush` runs its timers. */
function start(
  files: Map<string, Uint8Array>,
  { nowMs = 0, bytesMax = Infinity, retentionMs = Infinity } = {},
  limits: Partial<StorageLimits> = {},
) {
  const storage = new Storage({ retentionMs, ...limits });
  const disk = { isFull: false, writtenBytes: 0 };
  const timers: (() => void)[] = [];
  const warnings: string[] = [];
  const sampleFiles = new SampleFiles({
    folder: {
      list: () => [...files.keys()],
      read: (name) => files.get(name) as Uint8Array,
      write(name, position, bytes) {
        if (disk.isFull) throw new Error('no space left on device');
        files.set(name, Buffer.concat([files.get(name)?.subarray(0, position) ?? new Uint8Array(0), bytes]));
        disk.writtenBytes += bytes.length;
      },
      remove: (name) => void files.delete(name),
    },
    bytesMax,
    retentionMs,
    schedule: (_, run) => timers.push(run),
    warn: (message) => void warnings.push(message),
  });
  finishWork(sampleFiles.restore(storage, nowMs));
  const flush = (): void => {
    for (const run of timers.splice(0)) run();
  };
  const samples = () =>
    finishWork(storage.select([], -Infinity, Infinity)).map((series) => ({
      key: series.id.key,
      ...finishWork(readSamples(series, -Infinity, Infinity)),
    }));
  return { storage, disk, warnings, flush, samples };
}

describe('the files of samples', () => {
  it('give back every sample, over many files and starts', () => {
    const values: SampleValue[] = [
      0,
      -0,
      1,
      stale,
      1,
      -7,
      0.1,
      Number.NaN,
      Infinity,
      2 ** 53,
      2 ** 49,
      -(2 ** 49),
      5e-324,
    ];
    const files = new Map<string, Uint8Array>([['wal', new Uint8Array(9)]]);
    let run = start(files);
    for (let step = 0; step < 90; step++) {
      for (const [index, job] of ['웹', 'b'.repeat(3000), 'c'].entries())
        if (step % (index + 1) === 0)
          run.storage.append(idOf(job), step * hourMs - index, values[(step + index) % values.length] as SampleValue);
      run.flush();
      if (step % 30 < 29) continue;
      const before = run.samples();
      run = start(files);
      expect(run.samples()).toEqual(before);
    }
    expect([files.has('wal'), files.size > 20, run.warnings]).toEqual([true, true, []]);
  });

  it('open with all earlier scrapes, wherever one is cut off or damaged', () => {
    const files = new Map<string, Uint8Array>();
    const first = start(files);
    const ends = [1, 2, 3].map((step) => {
      first.storage.append(idOf('a'), step, step / 7);
      first.flush();
      return first.disk.writtenBytes;
    });
    const [name, bytes] = [...files][0] as [string, Uint8Array];
    for (let at = 0; at < bytes.length; at++) {
      for (const damaged of [bytes.subarray(0, at), bytes.with(at, (bytes[at] as number) ^ 4)]) {
        const left = new Map([[name, damaged]]);
        const next = start(left);
        next.storage.append(idOf('a'), 9, 9);
        next.flush();
        expect(start(left).samples()[0]?.timesMs).toEqual([
          ...[1, 2, 3].filter((step) => (ends[step - 1] as number) <= at),
          9,
        ]);
      }
    }
  });

  it('stay below their size by losing the oldest samples, and write each sample once', () => {
    const files = new Map<string, Uint8Array>();
    const bytesMax = 100_000;
    const { storage, flush, disk } = start(files, { bytesMax });
    const ids = Array.from({ length: 100 }, (_, index) => idOf(`${index}`));
    for (let step = 0; step < 800; step++) {
      for (const id of ids) storage.append(id, step * 1000, step);
      flush();
    }
    expect(Buffer.concat([...files.values()]).length).toBeLessThan(bytesMax);
    expect(disk.writtenBytes).toBeLessThan(3 * 100 * 800);
    const { values = [] } = start(files).samples()[0] ?? {};
    expect(values.length).toBeGreaterThan(200);
    expect(values).toEqual(values.map((_, index) => 800 - values.length + index));
  });

  it('are removed after the retention time', () => {
    const files = new Map<string, Uint8Array>();
    const { storage, flush } = start(files);
    storage.append(idOf('a'), 0, 1);
    flush();
    expect(start(files, { nowMs: hourMs, retentionMs: 2 * hourMs }).samples()).toHaveLength(1);
    expect([start(files, { nowMs: 3 * hourMs, retentionMs: 2 * hourMs }).samples(), files.size]).toEqual([[], 0]);
  });

  it('give the newest series if the storage has no room for all', () => {
    const files = new Map<string, Uint8Array>();
    const { storage, flush } = start(files);
    for (let hour = 0; hour < 10; hour++) storage.append(idOf(`${hour}`), hour * hourMs, 1);
    flush();
    expect(
      start(files, { nowMs: 9 * hourMs }, { seriesMax: 3 })
        .samples()
        .at(-1)?.key,
    ).toBe(idOf('9').key);
  });

  it('make the storage refuse samples while the disk is full, and lose none that it has taken', () => {
    const files = new Map<string, Uint8Array>();
    const { storage, flush, disk } = start(files);
    const answers = [true, true, false, false].map((isFull, timeMs) => {
      const refusal = storage.append(idOf('a'), timeMs, 1);
      disk.isFull = isFull;
      flush();
      return refusal?.message;
    });
    const full = 'write to WAL: log samples: no space left on device';
    expect(answers).toEqual([undefined, full, full, undefined]);
    expect(start(files).samples()[0]?.timesMs).toEqual([0, 3]);
  });
});
