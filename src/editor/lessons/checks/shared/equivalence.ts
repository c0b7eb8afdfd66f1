// Other spellings of the same work.
import { dockerNameOf } from '../../../../formats/index.ts';
import { compareQuantities, isQuantity, parseLabelSelector, parseQuantity } from '../../../../kubernetes/api/index.ts';

/** Only these fields hold quantities. In a label or a ConfigMap, 1.0 is not 1. */
const quantityPath = /\.(?:requests|limits|hard|used|capacity|allocatable)\.|\.sizeLimit$/;
const imagePath = /(?:^status|[cC]ontainers\.\d+)\.image$/;

/** True if two values of the field at `path` mean the same, such as 1000m and 1, or nginx and nginx:latest. */
export function isSameValue(path: string, a: string, b: string): boolean {
  if (a === b) return true;
  if (imagePath.test(path)) return dockerNameOf(a) === dockerNameOf(b);
  const areQuantities = quantityPath.test(path) && isQuantity(a) && isQuantity(b);
  return areQuantities && compareQuantities(parseQuantity(a), parseQuantity(b)) === 0;
}

/** True if a written answer is the value. It may have the quotes and the comma of JSON, and a word may have any case. */
export function isSameAnswer(path: string, written: string, value: string): boolean {
  const bare = written.replace(/,$/, '').replace(/^["'`“‘](.*)["'`”’]$/, '$1');
  // Encoded data and passwords are not words: their case counts.
  const isWord = /^(?:[A-Z]+|[A-Z]?[a-z]+(?:[A-Z][a-z]+)*)$/.test(value);
  return written === value || isSameValue(path, bare, value) || (isWord && bare.toLowerCase() === value.toLowerCase());
}

/** True if two label selectors differ at most in order, spaces, and `==` for `=`. */
export function isSameSelector(a: string, b: string): boolean {
  return canonicalSelector(a) === canonicalSelector(b);
}

function canonicalSelector(selector: string): string {
  try {
    return parseLabelSelector(selector).toString().replaceAll('==', '=');
  } catch {
    return selector.replaceAll(' ', ''); // the API server also traces the requests that it refuses
  }
}
