const { pbkdf2 } = require('node:crypto');
const http = require('node:http');
const os = require('node:os');
const { promisify } = require('node:util');
const { query, serialize } = require('./redis.js');

const about = { pod: os.hostname(), version: process.env.VERSION, title: process.env.TITLE };
const readEntries = ['LRANGE', 'entries', '0', '29'];
const bodyLengthMax = 4096;

// This delay stands for what larger apps do at their start, such as filling a cache.
let isReady = false;
setTimeout(() => (isReady = true), 3000);

async function route(request) {
  if (!isReady) return [503, { error: 'still starting' }];
  switch (`${request.method} ${request.url.split('?')[0]}`) {
    case 'GET /healthz':
      return [200, {}];
    case 'GET /api/entries':
      return [200, { entries: await query(readEntries) }];
    case 'POST /api/entries': {
      const entry = await readEntry(request).catch(() => undefined);
      if (!entry) return [400, { error: 'send JSON with an author and a text' }];
      return [200, { entries: await query(['LPUSH', 'entries', serialize(entry)], readEntries) }];
    }
    case 'GET /api/work': // uses CPU, for load tests
      return [200, { hash: (await promisify(pbkdf2)('guest', 'book', 200000, 8, 'sha512')).toString('hex') }];
    default:
      return [404, { error: `the API has no ${request.url}` }];
  }
}

async function readEntry(request) {
  let body = '';
  for await (const chunk of request.setEncoding('utf8')) body = (body + chunk).slice(0, bodyLengthMax);
  const { author, text } = JSON.parse(body);
  return { author: author.trim().slice(0, 30), text: text.trim().slice(0, 200), time: Date.now() };
}

const server = http.createServer(async (request, response) => {
  const [status, body] = await route(request).catch((error) => [500, { error: error.message }]);
  if (body.error) console.log(`${request.method} ${request.url}: ${status} ${body.error}`);
  response.writeHead(status, { 'content-type': 'application/json', connection: 'close' });
  response.end(JSON.stringify({ ...about, ...body }));
});
server.listen(8080, () => console.log(`Version ${about.version} listens on port 8080`));

// Requests still arrive until every node has removed this pod from its Service. That can take some seconds.
process.on('SIGTERM', () => setTimeout(() => server.close(() => process.exit(0)), 5000));
