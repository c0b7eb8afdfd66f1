import { Histogram } from './histogram.ts';
import type { MetricsWriter } from './writer.ts';

/** The labels of a sample as text: `a="b",c="d"`, in alphabetical order. '' if there are none. */
export function labelText(labels: Readonly<Record<string, string | undefined>>): string {
  return Object.keys(labels)
    .sort()
    .map((name) => `${name}="${escapeLabel(labels[name] ?? '')}"`)
    .join(',');
}

function escapeLabel(text: string): string {
  return /[\\"\n]/.test(text) ? text.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n') : text;
}

/** A number that only increases. */
export interface Counter {
  value: number;
}

/** A counter for each combination of label values. */
export class CounterFamily {
  private readonly name: string;
  private readonly help: string;
  private readonly counters = new Map<string, Counter>();

  constructor(name: string, help: string) {
    this.name = name;
    this.help = help;
  }

  /** If you need a counter often, keep the result. */
  with(labels: Readonly<Record<string, string>>): Counter {
    const key = labelText(labels);
    let counter = this.counters.get(key);
    if (counter === undefined) this.counters.set(key, (counter = { value: 0 }));
    return counter;
  }

  /** Keeps exactly the counters with these labels. New ones begin at 0. */
  keepOnly(wanted: readonly Readonly<Record<string, string>>[]): void {
    const kept = new Set(wanted.map((labels) => this.with(labels)));
    for (const [key, counter] of this.counters) if (!kept.has(counter)) this.counters.delete(key);
  }

  write(writer: MetricsWriter): void {
    writer.family(
      this.name,
      'counter',
      this.help,
      [...this.counters].map(([labels, { value }]) => ({ labels, value })),
    );
  }
}

/** A histogram for each combination of label values. */
export class HistogramFamily {
  private readonly name: string;
  private readonly help: string;
  private readonly bounds: readonly number[];
  private readonly histograms = new Map<string, Histogram>();

  constructor(name: string, help: string, bounds: readonly number[]) {
    this.name = name;
    this.help = help;
    this.bounds = bounds;
  }

  /** If you need a histogram often, keep the result. */
  with(labels: Readonly<Record<string, string>>): Histogram {
    const key = labelText(labels);
    let histogram = this.histograms.get(key);
    if (histogram === undefined) this.histograms.set(key, (histogram = new Histogram(this.bounds)));
    return histogram;
  }

  write(writer: MetricsWriter): void {
    writer.histograms(this.name, this.help, this.bounds, this.histograms);
  }
}
