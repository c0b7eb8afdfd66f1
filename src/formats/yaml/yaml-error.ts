/** A place in a YAML text. Lines and columns count from 0. */
export interface Mark {
  readonly line: number;
  readonly column: number;
}

/** A text is not YAML, or its value can't be JSON. The message is Go's: `yaml: line 4: did not find expected key`. */
export class YamlError extends Error {
  /** Where the mistake is in the whole text. The line in Go's message is often another one. */
  readonly mark: Mark;

  constructor(message: string, { line, column }: Mark) {
    super(message);
    this.mark = { line, column };
  }
}

/** An error as Go words it. line: the number in the message, or 0 for none. */
export function yamlError(problem: string, mark: Mark, line = 0): YamlError {
  return new YamlError(`yaml: ${line > 0 ? `line ${line}: ` : ''}${problem}`, mark);
}
