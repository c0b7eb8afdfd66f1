import { Fragment, type JSX } from 'preact';

interface CommandLineProps {
  readonly command: string;
  readonly prompt?: string | undefined;
}

/** A line may break only between words: after a hyphen, the rest of a flag would look like another word. */
export const CommandLine = ({ command, prompt }: CommandLineProps): JSX.Element => (
  <code class="command-line" data-prompt={prompt}>
    {command.split(' ').map((word, index) => (
      <Fragment key={index}>
        <span>{word}</span>{' '}
      </Fragment>
    ))}
  </code>
);
