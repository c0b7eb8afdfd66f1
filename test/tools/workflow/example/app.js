const http = require('node:http');

const greeting = 'Hello from the shop';

if (require.main === module) http.createServer((_request, response) => response.end(`${greeting}\n`)).listen(8080);

module.exports = { greeting };
