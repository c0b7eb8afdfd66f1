import type { Command } from '../commands.ts';
import { decodeCommand, encodeCommand } from '../machine/encoding.ts';
import type { StoredValue } from '../store.ts';

/** The data of a Raft entry: one command. Members in one process share it, so it is encoded and revived only once. */
export class Proposal {
  /** By this, the member that proposed it knows whom to answer. */
  readonly id: string;
  readonly command: Command;
  /** The values that the command has put, in order. */
  readonly values: StoredValue[] = [];
  private encoded: Uint8Array | undefined;

  /** Reads what `bytes` gave. */
  static decode(id: string, bytes: Uint8Array): Proposal {
    return new Proposal(id, decodeCommand(bytes), bytes);
  }

  constructor(id: string, command: Command, encoded?: Uint8Array) {
    this.id = id;
    this.command = command;
    this.encoded = encoded;
  }

  get bytes(): Uint8Array {
    this.encoded ??= encodeCommand(this.command);
    return this.encoded;
  }
}
