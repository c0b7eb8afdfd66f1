/** The main blocks of Korean, Chinese, Japanese and emoji. Unicode: East Asian Width W and F. */
const wide =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60\u{1f300}-\u{1faff}\u{20000}-\u{3fffd}]/u;

/** The number of columns that a string takes in a terminal. A wide character takes two. */
export function displayWidth(text: string): number {
  let width = 0;
  for (const character of text) width += character >= '\u1100' && wide.test(character) ? 2 : 1;
  return width;
}
