/** From the container to the runner, one line of JSON each: a program was started, or has read its input (base64). */
export type AgentMessage =
  | {
      readonly id: number;
      readonly args: readonly string[];
      readonly folder: string;
      readonly environment: Readonly<Record<string, string>>;
    }
  | { readonly id: number; readonly input: string };

/** From the runner to a started program: write this (base64), read your input, or end. */
export type RunnerMessage =
  | { readonly id: number; readonly descriptor: 1 | 2; readonly data: string }
  | { readonly id: number; readonly wantsInput: true }
  | { readonly id: number; readonly exitCode: number };
