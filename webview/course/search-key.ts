/** Korean spellings of loanwords, and the one that stands for them. */
const spellings = Object.entries({
  포드: '파드',
  라벨: '레이블',
  세트: '셋',
  리플리: '레플리',
  쿠브: '큐브',
  쿠베: '큐브',
});

/** Letters that vary in loanwords, as in 콘피그맵/컨피그맵, 메니페스트/매니페스트, 스케쥴러/스케줄러 and 써비스/서비스. */
const letters = Object.entries({ ㅗ: 'ㅓ', ㅐ: 'ㅔ', ㅠ: 'ㅜ', ㅟ: 'ㅣ', ㅆ: 'ㅅ' }).map(
  ([from, to]) => [from.normalize('NFKD'), to.normalize('NFKD')] as const,
);

/**
 * The form in which the search compares words: without case, spacing, punctuation, plural and spelling variants. Hangul
 * is split into letters, so a syllable that is still being typed matches as a prefix.
 */
export function searchKey(text: string): string {
  const compact = splitWords(text).join('');
  return singular(replaceEach(replaceEach(compact, spellings).normalize('NFD'), letters));
}

/** The runs of letters and digits in a text, in lower case. */
export function splitWords(text: string): readonly string[] {
  return (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? []
  );
}

function replaceEach(text: string, pairs: readonly (readonly [string, string])[]): string {
  return pairs.reduce((result, [from, to]) => result.replaceAll(from, to), text);
}

function singular(word: string): string {
  if (word.length <= 3) return word; // sts, dns and rs are no plurals
  return word.replace(/ies$/, 'y').replace(/(?<=ss|tus|ch)es$|(?<!s|tu)s$/, '');
}
