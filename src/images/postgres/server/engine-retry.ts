import { type PostgresMessage, textsIn } from '../client/postgres-messages.ts';

/** The tags of commands that a rollback undoes, and that tell the client nothing. */
const preparations: readonly string[] = ['BEGIN', 'START TRANSACTION', 'SET'];
const messagesMax = 32;

const isPreparation = ({ type, body }: PostgresMessage): boolean =>
  type !== 'C' || preparations.includes(textsIn(body)[0] ?? '');

/**
 * The first messages of a transaction, for as long as it has done nothing. A statement can't wait inside PGlite, which
 * would stop all clients. So its transaction is rolled back, and these messages begin it again later.
 */
export class TransactionStart {
  readonly messages: PostgresMessage[] = [];
  /** The Parse message of the statement without a name, as it was before these messages. */
  readonly unnamed: Uint8Array | undefined;
  private hasEnded = false;

  constructor(unnamed?: Uint8Array) {
    this.unnamed = unnamed;
  }

  /** The transaction has done something that must not be done twice. */
  end(): void {
    this.hasEnded = true;
  }

  /** Call this for each message whose answers the client gets. */
  add(message: PostgresMessage, answers: readonly PostgresMessage[]): void {
    if (this.hasEnded) return;
    const hasResult = answers.some((answer) => 'DEsV'.includes(answer.type) || !isPreparation(answer));
    const closesUsed = message.type === 'C' && this.messages.some(({ type }) => type === 'B');
    // A rollback neither removes a statement with a name, nor brings a closed one back.
    const outlivesRollback = message.type === 'C' || (message.type === 'P' && message.body[0] !== 0);
    if (hasResult || closesUsed || this.messages.length === messagesMax) this.end();
    else if (!outlivesRollback) this.messages.push(message);
  }

  /** True if the message with these answers has failed, and nobody would notice a second try. */
  canRetry(answers: readonly PostgresMessage[]): boolean {
    return !this.hasEnded && answers.some(({ type }) => type === 'E') && answers.every(isPreparation);
  }
}
