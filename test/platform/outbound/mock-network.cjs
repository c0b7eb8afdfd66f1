// A resolver and a dialler that keep a process on loopback, even while the code under test is wrong.
const dns = require('node:dns');
const { syncBuiltinESMExports } = require('node:module');
const net = require('node:net');

const addresses = { 'service.test': '10.96.0.9', 'loopback.test': '127.0.0.1', localhost: '127.0.0.1' };

const lookups = [dns.lookup, dns.promises.lookup];
dns.promises.lookup = async (name) => {
  const address = net.isIP(name) ? name : addresses[name];
  if (address === undefined) throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), { code: 'ENOTFOUND' });
  return [{ address, family: 4 }];
};
dns.lookup = (name, options, done = options) =>
  void dns.promises.lookup(name).then((all) => (options.all ? done(null, all) : done(null, all[0].address, 4)), done);

const { connect } = net.Socket.prototype;
net.Socket.prototype.connect = function (...args) {
  const refuse = (address) => this.destroy(new Error(`the mock dialler has stopped a connection to ${address}`));
  const [first, second] = args.flat();
  const host = first.host ?? second;
  if (typeof host === 'string' && net.isIP(host) && host !== '127.0.0.1') return refuse(host);
  this.on('lookup', (error, address) => error || address === '127.0.0.1' || refuse(address));
  return connect.apply(this, args);
};
syncBuiltinESMExports();

/** Removes the mocks. */
module.exports = () => {
  [dns.lookup, dns.promises.lookup] = lookups;
  net.Socket.prototype.connect = connect;
  syncBuiltinESMExports();
};
