import { type Disposable, toDisposable } from '../disposable.ts';
import { CounterFamily, HistogramFamily, labelText } from './families.ts';
import { MetricsWriter } from './writer.ts';

type Labels = Readonly<Record<string, string>>;

/** Reads the current values of a gauge, each with its labels. */
type ReadGauge = () => Iterable<readonly [Labels, number]>;

/** The metrics of several parts. All who name the same family share it, and its counts outlive them. */
export class MetricsRegistry {
  private readonly counters = new Map<string, CounterFamily>();
  private readonly histograms = new Map<string, HistogramFamily>();
  private readonly gauges = new Map<string, { readonly help: string; readonly readers: Set<ReadGauge> }>();

  counter(name: string, help: string): CounterFamily {
    return getOrAdd(this.counters, name, () => new CounterFamily(name, help));
  }

  histogram(name: string, help: string, bounds: readonly number[]): HistogramFamily {
    return getOrAdd(this.histograms, name, () => new HistogramFamily(name, help, bounds));
  }

  /** Calls read each time the metrics are written. Values with the same labels are added up. */
  gauge(name: string, help: string, read: ReadGauge): Disposable {
    const { readers } = getOrAdd(this.gauges, name, () => ({ help, readers: new Set<ReadGauge>() }));
    readers.add(read);
    return toDisposable(() => readers.delete(read));
  }

  /** All families, in Prometheus' text format. */
  text(): string {
    const writer = new MetricsWriter();
    for (const family of [...this.counters.values(), ...this.histograms.values()]) family.write(writer);
    for (const [name, { help, readers }] of this.gauges) {
      const sums = new Map<string, number>();
      for (const read of readers)
        for (const [labels, value] of read()) sums.set(labelText(labels), (sums.get(labelText(labels)) ?? 0) + value);
      writer.family(
        name,
        'gauge',
        help,
        Array.from(sums, ([labels, value]) => ({ labels, value })),
      );
    }
    return writer.text();
  }
}

/** The bounds of a histogram that grow by a factor. Prometheus: ExponentialBuckets. */
export function exponentialBounds(first: number, factor: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => Number((first * factor ** index).toPrecision(12)));
}

function getOrAdd<T>(map: Map<string, T>, key: string, create: () => T): T {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
