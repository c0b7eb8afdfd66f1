// What the name of an image alone tells about the lab's limits.
import { isAbsentImage, type Message, message, otherLanguage, placeholderNamed } from '../../../../base/index.ts';
import { originalRepositoryOf } from '../../../../formats/index.ts';

/** The name of an image in a line. */
export interface WrittenImage {
  readonly image: string;
  readonly column: number;
}

const imageField = /(?:^|[\s{,])"?image"?: +["']?([^\s"',}]+)/g;
const fromInstruction = /^\s*FROM\s+(?:--\S+\s+)*(\S+)/gi;
const stageName = /^\s*FROM\s.*\sAS\s+(\S+)/i;
/** The start of `${IMAGE:-mysql}` in a Compose file. */
const variableWithDefault = /^\$\{\w+:?-/;

/** The images in a line of YAML, or those that another pattern ends with. */
export function imagesInLine(line: string, pattern: RegExp = imageField): readonly WrittenImage[] {
  const [code = ''] = line.split('#', 1);
  return Array.from(code.matchAll(pattern), ({ 0: whole, 1: image = '', index }) => ({
    image,
    column: index + whole.length - image.length,
  }));
}

/** What the lab cannot run of an image. Undefined if it runs, or may be the user's own. */
export function limitOf(image: string): Message | undefined {
  const repository = originalRepositoryOf(image.replace(variableWithDefault, ''));
  const program = placeholderNamed(repository);
  if (program !== undefined) return message('This is only a placeholder: the lab cannot run {0}.', program);
  const language = otherLanguage('image', repository);
  if (language !== undefined) return message('This lab cannot run {0} programs.', language);
  return isAbsentImage(repository) ? message('This lab does not have the image {0}.', repository) : undefined;
}

/** The images of a YAML file or a Dockerfile that the lab cannot run. */
export function findImageLimits(
  text: string,
  isDockerfile: boolean,
): readonly (WrittenImage & { readonly line: number; readonly limit: Message })[] {
  const stages = new Set<string | undefined>();
  return text.split('\n').flatMap((code, line) => {
    const images = imagesInLine(code, isDockerfile ? fromInstruction : imageField).filter(
      ({ image }) => !stages.has(image),
    );
    if (isDockerfile) stages.add(stageName.exec(code)?.[1]?.toLowerCase());
    return images.flatMap((written) => {
      const limit = limitOf(written.image);
      return limit === undefined ? [] : { ...written, line, limit };
    });
  });
}
