const wordsMin = 3;
/** Korean says more with a word, and is often typed without spaces. So its syllables count. */
const syllablesMin = 5;

/** True if a text has a few real words. Marks, digits, loose jamo and one key held down are no words. Nobody grades it. */
export function hasOwnWords(text: string): boolean {
  const plain = text
    .normalize('NFC')
    .toLowerCase()
    .replaceAll(/[ㄱ-ㆎ]/g, ' ');
  const syllables = plain.match(/[\p{sc=Hangul}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/gu);
  const words = (plain.match(/[\p{L}\p{M}]+/gu) ?? []).filter((word) => new Set(word).size > 1);
  return new Set(words).size >= wordsMin || new Set(syllables).size >= syllablesMin;
}
