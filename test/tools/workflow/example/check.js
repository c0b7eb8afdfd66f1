const assert = require('node:assert');
const { greeting } = require('./app.js');

assert.match(greeting, /shop/);
console.log('The greeting names the shop.');
