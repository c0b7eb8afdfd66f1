import { once } from 'node:events';
import type { IncomingMessage, RequestListener, RequestOptions, ServerResponse } from 'node:http';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Parser } from '../../../src/platform/browser/http/parser.ts';
import { errorCode, host, listen, networks, readAll } from './network.ts';

const echo: RequestListener = (request, response) => {
  response.sendDate = false;
  request.pipe(response);
};

describe.each(networks)('http of $name', ({ net, http }) => {
  async function serve(onRequest?: RequestListener, agentOptions = {}) {
    const server = http.createServer(onRequest);
    const port = await listen(server);
    const agent = new http.Agent({ keepAlive: true, ...agentOptions });
    onTestFinished(() => agent.destroy());
    const request = (options: RequestOptions = {}) => http.request({ host, port, agent, ...options });
    const sendRaw = (text: string) => {
      const socket = net.connect(port, host);
      socket.write(text);
      return readAll(socket);
    };
    return { server, port, request, sendRaw };
  }
  const responseTo = async (request: NodeJS.EventEmitter) => (await once(request, 'response'))[0] as IncomingMessage;

  it('sends headers and bodies, on one connection', async () => {
    const { request } = await serve(async (incoming, response) => {
      response.setHeader('Set-Cookie', ['a', 'b']).setHeader('Twice', ['c', 'd']);
      response.end(
        `${incoming.method} ${incoming.url} ${incoming.headers['content-length']} ${await readAll(incoming)}`,
      );
    });
    const response = await responseTo(request({ method: 'PUT', path: '/a?b' }).end('é'));
    expect(response.headers).toMatchObject({ 'set-cookie': ['a', 'b'], twice: 'c, d', 'content-length': '13' });
    expect(await readAll(response)).toBe('PUT /a?b 2 é');
    await new Promise(setImmediate);
    const second = request({ method: 'HEAD' }).end();
    expect([await readAll(await responseTo(second)), second.reusedSocket]).toEqual(['', true]);
  });

  it('reports text after the end as an error, and still sends the first', async () => {
    const { server, request } = await serve();
    const answer = responseTo(request().end());
    const response = (await once(server, 'request'))[1] as ServerResponse;
    expect(response.listenerCount('error'), 'so the error ends a program that has no listener').toBe(0);
    const failed = once(response, 'error');
    response.end('first').end().end('').end('second');
    expect((await failed)[0].code).toBe('ERR_STREAM_WRITE_AFTER_END');
    expect(await readAll(await answer)).toBe('first');
  });

  it('ignores text that comes long after the end', async () => {
    const { server, request } = await serve();
    const answer = responseTo(request().end());
    const response = (await once(server, 'request'))[1] as ServerResponse;
    const errors: unknown[] = [];
    await once(response.on('error', (error) => errors.push(error)).end('first'), 'close');
    response.end('second', () => errors.push('callback'));
    await new Promise(setImmediate);
    expect(errors).toEqual([]);
    expect(await readAll(await answer)).toBe('first');
  });

  it.each(['end', 'write'] as const)(
    'throws if %s gets an object, and can still answer with an error',
    async (name) => {
      const { request } = await serve((_, response) => {
        try {
          response[name]({} as never);
        } catch (error) {
          response.writeHead(500).end((error as { code: string }).code);
        }
      });
      const response = await responseTo(request().end());
      expect([response.statusCode, await readAll(response)]).toEqual([500, 'ERR_INVALID_ARG_TYPE']);
    },
  );

  it('queues requests for the sockets that an agent allows', async () => {
    const { request } = await serve(({ socket }, response) => response.end(`${socket.remotePort}`), { maxSockets: 1 });
    const ports = await Promise.all([1, 2, 3].map(async () => readAll(await responseTo(request().end()))));
    expect(new Set(ports).size).toBe(1);
  });

  it('answers requests that come at once in their order', async () => {
    const { sendRaw } = await serve(echo);
    const chunked = 'Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n0\r\n\r\n';
    expect(await sendRaw(`POST / HTTP/1.1\r\nHost: a\r\n${chunked}POST / HTTP/1.0\r\nContent-Length: 1\r\n\r\nc`)).toBe(
      `HTTP/1.1 200 OK\r\nConnection: keep-alive\r\nKeep-Alive: timeout=5\r\n${chunked}HTTP/1.1 200 OK\r\nConnection: close\r\n\r\nc`,
    );
  });

  it.each([
    [400, 'no HTTP', 'hello\r\n'],
    [400, 'no host', 'GET / HTTP/1.1\r\n\r\n'],
    [400, 'a blank in a name', 'GET / HTTP/1.1\r\nHost : a\r\n\r\n'],
    [400, 'two lengths', 'PUT / HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n'],
    [400, 'a bad chunk', 'PUT / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nx\r\n'],
    [431, 'a long head', `GET / HTTP/1.1\r\nHost: ${'a'.repeat(17_000)}\r\n\r\n`],
  ])('answers %i to %s', async (status, _what, text) => {
    expect((await (await serve(echo)).sendRaw(text)).slice(0, 12)).toBe(`HTTP/1.1 ${status}`);
  });

  it('holds a response back until the client reads', async () => {
    const { server, request } = await serve();
    const answer = responseTo(request().end());
    const response = (await once(server, 'request'))[1] as ServerResponse;
    const chunk = Buffer.alloc(1024 * 1024);
    for (let count = 0; count < 16; count++) response.write(chunk);
    const incoming = await answer;
    await once(incoming.setTimeout(20), 'timeout');
    expect(response.writableLength).toBeGreaterThan(0);
    response.end();
    let bytes = 0;
    for await (const part of incoming) bytes += part.length;
    expect(bytes).toBe(16 * chunk.length);
  });

  it('tells each end that the other has left', async () => {
    const { server, request } = await serve((_request, response) => response.write('a'));
    const stop = new AbortController();
    const asking = request({ signal: stop.signal }).end();
    const [[, response]] = await Promise.all([once(server, 'request'), responseTo(asking)]);
    stop.abort();
    expect((await Promise.all([errorCode(asking), once(response, 'close')]))[0]).toBe('ABORT_ERR');
    const cut = await responseTo(request().end());
    server.closeAllConnections();
    await expect(readAll(cut)).rejects.toMatchObject({ code: 'ECONNRESET', message: 'aborted' });
  });

  it('still answers after the handler has stopped reading', async () => {
    const { request } = await serve(async (incoming, response) => {
      for await (const _ of incoming) break;
      response.writeHead(413).end();
    });
    const asking = request({ method: 'POST' }).on('error', () => undefined);
    asking.write('a');
    expect((await responseTo(asking)).statusCode).toBe(413);
  });

  it.each([
    ['upgrade', { headers: { connection: 'Upgrade', upgrade: 'tcp' } }, 101],
    ['connect', { method: 'CONNECT', path: 'a:1' }, 200],
  ])('hands the socket over with %s', async (event, options, status) => {
    const { server, request } = await serve();
    server.on(event, (_request, socket) => {
      socket.write(`HTTP/1.1 ${status} Yes\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\nfirst `);
      socket.pipe(socket);
    });
    const [, socket, head] = await once(request(options).end(), event);
    expect(head + (await readAll(socket.end('second')))).toBe('first second');
  });

  it('waits for 100 Continue, on a connection of the caller', async () => {
    const { port } = await serve(echo);
    const createConnection = () => net.connect(port, host);
    const request = new http.ClientRequest({ createConnection, method: 'PUT', headers: { expect: '100-continue' } });
    await once(request, 'continue');
    expect(await readAll(await responseTo(request.end('body')))).toBe('body');
  });

  it('refuses a line break in a header or a path', () => {
    const response = new http.ServerResponse(new http.IncomingMessage(new net.Socket()));
    expect(() => response.setHeader('a', 'b\r\nc: d')).toThrow('Invalid character in header content');
    expect(() => http.request({ host, path: '/a\r\n' })).toThrow('unescaped characters');
  });
});

it('parses a message that arrives byte by byte', () => {
  const parser = new Parser('response');
  let [head, body] = [parser.readHead(), ''];
  parser.startBody('chunked');
  for (const byte of Buffer.from('HTTP/1.1 200 OK\r\nA:  b \r\n\r\n2;x\r\nab\r\n1\r\nc\r\n0\r\nD: e\r\n\r\n')) {
    parser.add(Buffer.of(byte));
    if (head === undefined) head = parser.readHead();
    else body += parser.readBody() ?? '';
  }
  expect([head?.rawHeaders, body, parser.rawTrailers, parser.readBody()]).toEqual([
    ['A', 'b'],
    'abc',
    ['D', 'e'],
    null,
  ]);
});
