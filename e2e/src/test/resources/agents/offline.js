// Runs a program in a network namespace that has no route off the machine.
//
//   node offline.js outside SOCKET_FOLDER SETTINGS_JSON
//
// Only the test's own servers stay reachable, at their usual addresses, each through a Unix socket.
// Every process in the namespace ends with this one's child.
const { execFileSync, spawn } = require('node:child_process');
const { once } = require('node:events');
const net = require('node:net');

const [side, sockets, settings] = process.argv.slice(2);
const { servers, environment, command } = JSON.parse(settings);

function relay(from, to) {
  const server = net.createServer({ allowHalfOpen: true }, (client) => {
    const upstream = net.connect({ ...to, allowHalfOpen: true });
    client.on('error', () => upstream.destroy());
    upstream.on('error', () => client.destroy());
    client.pipe(upstream).pipe(client);
  });
  return once(server.listen(from), 'listening');
}

function run([program, ...args], env) {
  const child = spawn(program, args, { env, stdio: 'inherit' });
  child.on('exit', (code) => process.exit(code ?? 1));
  process.on('SIGTERM', () => child.kill('SIGKILL'));
}

async function outside() {
  await Promise.all(servers.map((server, i) => relay({ path: `${sockets}/${i}` }, server)));
  const namespaces = ['--map-root-user', '--net', '--pid', '--mount-proc', '--kill-child'];
  run(['unshare', ...namespaces, process.execPath, __filename, 'inside', sockets, settings], process.env);
}

async function inside() {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  servers.forEach(({ host }) => execFileSync('ip', ['address', 'replace', host, 'dev', 'lo']));
  await Promise.all(servers.map((server, i) => relay(server, { path: `${sockets}/${i}` })));
  run(command, environment);
}

({ outside, inside })[side]();
