import { message, placeholderPrefix } from '../base/index.ts';
import type { Fix, Reason } from './reason.ts';
import { buildAdvice, buildCommands } from './rules/build-advice.ts';
import { policyField } from './rules/own-image.ts';

/** The Dockerfile that builds a reason's `missingImage`. */
export interface ImageDockerfile {
  /** As the user types it in the terminal. */
  readonly path: string;
  /** What `docker build` needs after its tag, such as `./api`. */
  readonly buildArguments: readonly string[];
  /** The absolute path at which *Run in the Lab* starts. */
  readonly start: string;
}

/** The name under which the user would build a missing image, also if a placeholder has taken its place. */
export const nameToBuild = (image: string): string =>
  image.startsWith(placeholderPrefix) ? image.slice(placeholderPrefix.length) : image;

/** Leads to *Run in the Lab* instead of a placeholder. A lesson teaches the commands, so it only gets their right paths. */
export function withDockerfile(reason: Reason, dockerfile: ImageDockerfile, isLesson: boolean): Reason {
  const { missingImage, ...whole } = reason;
  const { proof: _proof, next: _next, ...rest } = whole;
  if (missingImage === undefined) return reason;
  const image = nameToBuild(missingImage.image);
  const { pullPolicy, state } = missingImage;
  const where = dockerfile.buildArguments.map(quoted).join(' ');
  const isOwn = reason.cause === undefined;
  if (isLesson)
    return isOwn && state === 'unknown' ? { ...reason, more: buildAdvice(image, pullPolicy, where) } : reason;

  const run: Fix = { kind: 'run', title: message('Run in the Lab'), start: dockerfile.start };
  const others = reason.fixes.filter(({ kind }) => kind === 'open');
  if (!isOwn) return { ...rest, fixes: [run, ...others] };
  const command = `drydock run ${quoted(dockerfile.path)}`;
  const more = message('{0} builds it. Choose “Run in the Lab”, or type “{1}”.', dockerfile.path, command);
  if (state === 'onlyInDocker') return { ...whole, next: more, fixes: [run, ...reason.fixes] };
  if (state === 'placeholder')
    return {
      ...rest,
      sentence: message('This is only a placeholder for the image {0}.', image),
      more,
      ...(reason.proof && { proof: reason.proof }),
      fixes: [run, ...others],
    };
  const { commands, needsPolicy } = buildCommands(image, pullPolicy, where);
  return {
    ...rest,
    sentence: message('This lab does not have the image {0}.', image),
    more,
    next: needsPolicy
      ? message('To do it by hand: {0}. The pod also needs {1}.', commands, policyField)
      : message('To do it by hand: {0}.', commands),
    short: message('image not in this lab'),
    fixes: [run, ...others],
  };
}

/** Double quotes keep a blank in every shell. */
const quoted = (word: string): string => (/^[\p{L}\p{N}_./:=@+-]+$/u.test(word) ? word : `"${word}"`);
