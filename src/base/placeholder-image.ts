// A user can run a placeholder in place of any image, by putting a prefix before its name.

/** The lab's registry has every image whose name begins with this. */
export const placeholderPrefix = 'lab.drydock.dev/placeholder/';

/** The name of the placeholder for an image. It keeps the tag. A path can't have a registry's port or capital letters. */
export function placeholderFor(image: string): string {
  const name = image.replace(/@.*/, '').replace(/^[^/]*\//, (host) => host.replace(/:\d+/, '').toLowerCase());
  return `${placeholderPrefix}${name}`;
}
