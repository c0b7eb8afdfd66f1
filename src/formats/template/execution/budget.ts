/** The limits of one execution, including all templates that it calls. */
export interface Limits {
  /** The number of actions, commands and loop rounds. */
  readonly steps: number;
  /** The nesting of templates, blocks and parentheses. */
  readonly depth: number;
  /** The number of characters that the template writes and its functions create. */
  readonly characters: number;
  /** Asked every 64 steps. If it returns true, the execution ends. */
  readonly isOverdue?: () => boolean;
}

/** Enough for a list of thousands of objects. An endless template fails within seconds, before the stack is full. */
export const limits: Limits = { steps: 2_000_000, depth: 500, characters: 64 * 1024 * 1024 };

/** Counts what an execution uses. Each method returns an error message if its limit is exceeded. */
export class Budget {
  private steps = 0;
  private calls = 0;
  private characters = 0;
  depth = 0;

  private readonly limits: Limits;

  constructor(limits: Limits) {
    this.limits = limits;
  }

  /** Counts one step, and one more for each 1,024 characters of the text that is processed. */
  step(length = 0): string | undefined {
    this.steps += 1 + (length >> 10);
    if (++this.calls % 64 === 0 && this.limits.isOverdue?.()) return 'exceeded maximum time';
    return this.steps > this.limits.steps ? `exceeded maximum number of steps (${this.limits.steps})` : undefined;
  }

  make(text: string): string | undefined {
    this.characters += text.length;
    const { characters } = this.limits;
    return this.characters > characters ? `exceeded maximum length of output (${characters})` : undefined;
  }

  enter(): string | undefined {
    this.depth += 1;
    return this.depth > this.limits.depth ? `exceeded maximum template depth (${this.limits.depth})` : undefined;
  }
}
