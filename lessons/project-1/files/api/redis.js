const net = require('node:net');
const readline = require('node:readline');

const { DB_HOST = 'localhost', DB_PASSWORD = '' } = process.env;

const encode = (words) =>
  `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`;

/** Sends commands to Redis on a new connection. Resolves with the JSON objects in its replies. */
exports.query = (...commands) =>
  new Promise((resolve, reject) => {
    const socket = net.connect(6379, DB_HOST);
    const fail = (reason) => {
      reject(new Error(`database at ${DB_HOST}:6379: ${reason}`));
      socket.destroy();
    };
    const timer = setTimeout(fail, 12000, 'timed out');
    const values = [];
    socket.on('error', (error) => fail(error.code));
    socket.on('close', () => {
      clearTimeout(timer);
      fail('connection closed');
    });
    readline
      .createInterface({ input: socket })
      .on('error', () => {}) // the socket has reported it
      .on('line', (line) => {
        if (line.startsWith('-')) fail(line.slice(1));
        if (line.startsWith('%')) values.push(line);
        if (line !== '+PONG') return;
        resolve(values);
        socket.destroy();
      });
    socket.write([['AUTH', DB_PASSWORD], ...commands, ['PING']].map(encode).join(''));
  }).then((values) => values.map((value) => JSON.parse(decodeURIComponent(value))));

/** An object as one line that starts with %, so that `query` needs no full parser for replies. */
exports.serialize = (object) => encodeURIComponent(JSON.stringify(object));
