/** Compares two byte strings as `sort -V` does. GNU coreutils: "Version sort ordering". */
export function compareVersions(a: string, b: string): number {
  return groupOf(a) - groupOf(b) || compareRuns(withoutExtensions(a), withoutExtensions(b)) || compareRuns(a, b);
}

function groupOf(name: string): number {
  const special = ['', '.', '..'].indexOf(name);
  return special >= 0 ? special : name.startsWith('.') ? 3 : 4;
}

function withoutExtensions(name: string): string {
  for (let end = name.length; end > 0;) {
    const dot = name.lastIndexOf('.', end - 1);
    if (dot < 0 || !/^[A-Za-z~][A-Za-z0-9~]*$/.test(name.slice(dot + 1, end))) return name.slice(0, end);
    end = dot;
  }
  return '';
}

/** Compares text and numbers in turn. */
function compareRuns(a: string, b: string): number {
  const [left, right] = [/(\D*)0*(\d*)/y, /(\D*)0*(\d*)/y];
  while (left.lastIndex < a.length || right.lastIndex < b.length) {
    const [, text = '', digits = ''] = left.exec(a) ?? [];
    const [, otherText = '', otherDigits = ''] = right.exec(b) ?? [];
    if (text !== otherText) {
      let at = 0;
      while (text[at] === otherText[at]) at++;
      return weightOf(text[at]) - weightOf(otherText[at]);
    }
    if (digits !== otherDigits) return digits.length - otherDigits.length || (digits < otherDigits ? -1 : 1);
  }
  return 0;
}

/** A tilde comes even before the end, and letters come before other signs. */
function weightOf(letter: string | undefined): number {
  if (letter === undefined) return 0;
  return letter === '~' ? -1 : letter.charCodeAt(0) + (/[A-Za-z]/.test(letter) ? 0 : 256);
}
