import { browser } from './browser.ts';
import type { Upload, UploadLimits } from './page-commands.ts';

/** A call takes only so many arguments. */
const chunkBytes = 32_768;

/** Shows the browser's dialog for files of the computer, and reads the chosen ones. */
export async function chooseUpload(endings: readonly string[], limits: UploadLimits): Promise<Upload> {
  const { document, navigator } = browser;
  // The browser would ignore the request without a word.
  if (navigator.userActivation?.isActive === false) return { type: 'needs-click' };

  const accept = endings.map((ending) => `.${ending}`).join();
  const input = Object.assign(document.createElement('input'), { type: 'file', accept, multiple: limits.filesMax > 1 });
  document.head.append(input); // Safari sends no events to an element outside the document
  await new Promise((resolve) => {
    for (const name of ['change', 'cancel']) input.addEventListener(name, resolve);
    input.click();
  });
  input.remove();

  const chosen = Array.from(input.files ?? []);
  if (chosen.length === 0) return { type: 'cancelled' };
  if (chosen.length > limits.filesMax) return { type: 'too-many', count: chosen.length };
  const fitting = chosen.filter(({ size }) => size <= limits.fileBytesMax);
  if (fitting.reduce((sum, { size }) => sum + size, 0) > limits.totalBytesMax) return { type: 'too-large' };

  const files: { readonly name: string; readonly base64?: string }[] = [];
  for (const file of chosen) {
    const content = fitting.includes(file) && { base64: toBase64(new Uint8Array(await file.arrayBuffer())) };
    files.push({ name: file.name, ...content });
  }
  return { type: 'chosen', files };
}

function toBase64(bytes: Uint8Array): string {
  let characters = '';
  for (let start = 0; start < bytes.length; start += chunkBytes)
    characters += String.fromCharCode(...bytes.subarray(start, start + chunkBytes));
  return btoa(characters);
}
