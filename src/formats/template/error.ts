/** A template can't be parsed or executed. The message is the same as Go's and contains the place. */
export class TemplateError extends Error {
  /** The output of the template before it failed. */
  readonly output: string;

  constructor(message: string, output = '') {
    super(message);
    this.output = output;
  }
}
