const texts = {
  en: {
    title: 'Guestbook', language: '한국어', web: 'Front end', api: 'API', db: 'Database',
    author: 'Name', text: 'Leave a message', send: 'Sign', down: 'No answer', up: 'Connected',
    later: 'Not connected yet', onlyWeb: 'The front end runs. Signing needs the API and the database.',
    pods: 'Pods that answered lately', entries: 'Entries shown',
    empty: 'Be the first to sign.', noApi: 'Requests for /api do not reach the API.', unsaved: 'Not saved. Try again.',
  },
  ko: {
    title: '방명록', language: 'English', web: '프런트엔드', api: 'API', db: '데이터베이스',
    author: '이름', text: '한마디 남겨 주세요', send: '남기기', down: '응답 없음', up: '연결됨',
    later: '아직 연결 전', onlyWeb: '프런트엔드가 실행 중입니다. 글을 남기려면 API와 데이터베이스가 필요합니다.',
    pods: '최근 응답한 파드', entries: '불러온 글',
    empty: '첫 글을 남겨 보세요.', noApi: '/api 요청이 API에 전달되지 않습니다.', unsaved: '저장하지 못했습니다. 다시 시도하세요.',
  },
};
let language = navigator.language.startsWith('ko') ? 'ko' : 'en';
let isUnsaved = false;
const recentPods = { web: [], api: [] };
const byId = (id) => document.getElementById(id);

/** Resolves with an empty object if there is no JSON response. Paths are relative, because a proxy may add a prefix. */
function request(path, options) {
  return fetch(path, { cache: 'no-store', signal: AbortSignal.timeout(5000), ...options })
    .then((response) => response.json())
    .catch(() => ({}));
}

/** Counts the different pods among a part's last 12 responses. */
function countPods(id, pod) {
  recentPods[id] = [...recentPods[id], pod].slice(-12);
  return `${texts[language].pods}: ${new Set(recentPods[id]).size}`;
}

function showPart(id, detail, isAbsent) {
  byId(id).className = detail ? 'up' : isAbsent ? 'later' : '';
  byId(id).firstChild.textContent = texts[language][id];
  byId(id).lastChild.textContent = detail || texts[language][isAbsent ? 'later' : 'down'];
}

function createCard({ author, text, time }) {
  const card = document.createElement('li');
  const footer = document.createElement('span');
  footer.textContent = `${author} · ${new Date(time).toLocaleString(language)}`;
  card.append(text, footer);
  return card;
}

async function refresh() {
  const [web, api] = await Promise.all([request('whoami'), request('api/entries')]);
  const words = texts[language];
  document.documentElement.lang = language;
  document.body.dataset.version = api.version;
  document.title = byId('title').textContent = api.title || words.title;
  for (const id of ['language', 'send']) byId(id).textContent = words[id];
  for (const id of ['author', 'text']) byId(id).placeholder = byId(id).ariaLabel = words[id];
  showPart('web', web.pod && `${web.pod}\n${countPods('web', web.pod)}`);
  showPart('api', api.pod && `${api.pod} · v${api.version}\n${countPods('api', api.pod)}`, api.isAbsent);
  showPart('db', api.entries && `${words.up}\n${words.entries}: ${api.entries.length}`, api.isAbsent);
  byId('send').disabled = api.isAbsent === true; // from Drydock's preview, while there is no Service api
  const problem = isUnsaved ? words.unsaved : api.pod ? api.error : words.noApi;
  byId('notice').textContent = api.isAbsent ? words.onlyWeb : problem || (api.entries.length === 0 ? words.empty : '');
  byId('entries').replaceChildren(...(api.entries || []).map(createCard));
}

byId('language').onclick = () => {
  language = language === 'ko' ? 'en' : 'ko';
  refresh();
};
byId('form').onsubmit = async (event) => {
  event.preventDefault();
  const body = JSON.stringify({ author: byId('author').value, text: byId('text').value });
  isUnsaved = !(await request('api/entries', { method: 'POST', body })).entries;
  if (!isUnsaved) byId('text').value = '';
  refresh();
};
refresh();
setInterval(() => document.hidden || refresh(), 2000);
