import type { DashboardAnswer } from '../../src/editor/protocol/index.ts';

/** So many requests are under way at most. A large dashboard must not flood the API server. */
const underWayMax = 4;

/** Messages to the extension that get an answer. */
export class Requests {
  private readonly underWay = new Map<number, (answer: DashboardAnswer) => void>();
  private readonly waiting: (() => void)[] = [];
  private count = 0;

  /** `send` posts the message with its id, when it is its turn. Resolves with the JSON of the answer. */
  async make(send: (id: number) => void): Promise<unknown> {
    const id = ++this.count;
    const answer = await new Promise<DashboardAnswer>((resolve) => {
      this.waiting.push(() => {
        this.underWay.set(id, resolve);
        send(id);
      });
      this.sendNext();
    });
    if ('error' in answer) throw new Error(answer.error);
    return JSON.parse(answer.text);
  }

  receive(answer: DashboardAnswer): void {
    this.underWay.get(answer.id)?.(answer);
    this.underWay.delete(answer.id);
    this.sendNext();
  }

  private sendNext(): void {
    if (this.underWay.size < underWayMax) this.waiting.shift()?.();
  }
}
