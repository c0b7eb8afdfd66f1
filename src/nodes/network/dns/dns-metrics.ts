import { exponentialBounds, MetricsRegistry } from '../../../base/index.ts';

/** What CoreDNS counts of one question. */
export interface Answered {
  readonly zone: string;
  readonly protocol: string;
  readonly type: string;
  readonly rcode: string;
  readonly seconds: number;
}

/** The counters of CoreDNS's plug-in `prometheus`. */
export class DnsMetrics extends MetricsRegistry {
  /** Finding the counters takes longer than answering, so they are kept. */
  private readonly kinds = new Map<string, (seconds: number) => void>();

  count(answered: Answered): void {
    const key = `${answered.zone} ${answered.protocol} ${answered.type} ${answered.rcode}`;
    const count = this.kinds.get(key) ?? this.counterOf(answered);
    this.kinds.set(key, count);
    count(answered.seconds);
  }

  private counterOf({ zone, protocol: proto, type, rcode }: Answered): (seconds: number) => void {
    const labels = { server: 'dns://:53', view: '', zone: `${zone}.` };
    const requests = this.counter('coredns_dns_requests_total', 'Questions.').with({
      ...labels,
      family: '1',
      proto,
      type,
    });
    const responses = this.counter('coredns_dns_responses_total', 'Answers.').with({ ...labels, rcode });
    const bounds = exponentialBounds(0.00025, 2, 16);
    const times = this.histogram('coredns_dns_request_duration_seconds', 'How long an answer took.', bounds).with(
      labels,
    );
    return (seconds) => {
      requests.value++;
      responses.value++;
      times.observe(seconds);
    };
  }
}
