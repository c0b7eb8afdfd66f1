/**
 * Korean particles depend on the last sound of the word before them. Texts have both forms, as in `{0}이(가)`; this
 * chooses one when the word is known: `kubia가`, `web이`. Keeps both forms after a word whose sound is unknown.
 */
export function withParticles(text: string): string {
  if (!text.includes('(')) return text;
  return text.replace(new RegExp(bothFormsPattern, 'g'), (both: string, at: number) => {
    const sound = lastSound(text.slice(Math.max(0, at - wordLengthMax), at));
    if (sound === undefined) return both;
    const [closed, open] = forms[both] as readonly [string, string];
    return sound === 'open' || (sound === 'l' && both === '(으)로') ? open : closed;
  });
}

/** How a word ends: with a vowel, with ㄹ, or with another consonant. */
type Sound = 'open' | 'l' | 'closed';

/** Of each pair, the form after a consonant, and the one after a vowel. */
const forms: Readonly<Record<string, readonly [string, string]>> = {
  '이(가)': ['이', '가'],
  '을(를)': ['을', '를'],
  '은(는)': ['은', '는'],
  '와(과)': ['과', '와'],
  '과(와)': ['과', '와'],
  '(으)로': ['으로', '로'],
  '이어야(여야)': ['이어야', '여야'],
  '(이)': ['이', ''], // (이)라는, (이)고
};
// The build does not escape Hangul in a regular expression's literal, and one such letter doubles a bundle's memory.
const bothFormsPattern =
  '이[(]가[)]|을[(]를[)]|은[(]는[)]|와[(]과[)]|과[(]와[)]|[(]으[)]로|이어야[(]여야[)]|[(]이[)](?=[가-힣])';
/** So many characters before a particle decide. */
const wordLengthMax = 40;

function lastSound(before: string): Sound | undefined {
  const word = /([\uac00-\ud7a3]|\d|[A-Za-z]+)[^\p{L}\p{N}]*$/u.exec(before)?.[1] ?? '';
  if (word === '') return undefined;
  if (word >= '가') return soundOfHangul(word);
  if (/\d/.test(word)) return soundsOfDigits[Number(word)];
  return isSpelled(word) ? soundOfLetter(word) : soundOfWord(word.toLowerCase());
}

function soundOfHangul(syllable: string): Sound {
  const final = (syllable.charCodeAt(0) - 0xac00) % 28; // Unicode: 28 syllables for each beginning, 0 has no final
  return final === 0 ? 'open' : final === 8 ? 'l' : 'closed';
}

/** 영, 일, 이, 삼, 사, 오, 육, 칠, 팔, 구. Ten, hundred and thousand end with a consonant, as 영 does. */
const soundsOfDigits: readonly Sound[] = ['closed', 'l', 'open', 'closed', 'open', 'open', 'closed', 'l', 'l', 'open'];

/** Read letter by letter, such as `API`, and the random end of a pod's name. */
const isSpelled = (word: string) => word.length === 1 || /^[A-Z]+$/.test(word) || !/[aeiouy]/i.test(word);

/** 엘 and 알, 엠 and 엔. All other letters end with a vowel. */
function soundOfLetter(word: string): Sound {
  const letter = word.at(-1)?.toLowerCase() ?? '';
  return 'lr'.includes(letter) ? 'l' : 'mn'.includes(letter) ? 'closed' : 'open';
}

/** As Koreans write an English word: 웹, 숍, 네임, 테이블; but 노드, 클라이언트, 서비스, 서버. */
function soundOfWord(word: string): Sound {
  if (/(l|[^aeiou]le|[aiou]le)$/.test(word)) return 'l';
  if (/(m|n|ng|[aeiou][mn]e|type)$/.test(word)) return 'closed';
  // After one short vowel, these end the syllable. After two vowels or a consonant, Korean adds one: 루트, 테스트.
  return /((^|[^aeiou])[aeiou][bckpt]|ck|pp|ook|oup)$/.test(word) ? 'closed' : 'open';
}
