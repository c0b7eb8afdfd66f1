# A page that talks to its server by a WebSocket. The server answers with what the API server says to its token.
apiVersion: v1
kind: Pod
metadata: { name: chat, labels: { app: chat } }
spec:
  containers:
    - name: chat
      image: node
      readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
      command:
        - node
        - -e
        - |
          const file = (name) => require('fs').readFileSync('/var/run/secrets/kubernetes.io/serviceaccount/' + name);
          const page = `<script>
            const socket = new WebSocket('wss://' + location.host);
            socket.onopen = () => socket.send('hi');
            socket.onmessage = ({ data }) => (document.title = data);
          </script>`;
          require('http')
            .createServer((_, response) => response.setHeader('content-type', 'text/html').end(page))
            .on('upgrade', ({ headers }, socket) => {
              const key = headers['sec-websocket-key'] + '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
              const accept = require('crypto').createHash('sha1').update(key).digest('base64');
              socket.write(`HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`);
              socket.on('error', () => {}).once('data', () => {
                const options = { ca: file('ca.crt'), headers: { authorization: 'Bearer ' + file('token') } };
                require('https').get('https://kubernetes.default.svc/api/v1/pods', options, ({ statusCode }) => {
                  const text = `${headers['x-forwarded-proto']} ${statusCode}`;
                  socket.write(Buffer.concat([Buffer.of(0x81, text.length), Buffer.from(text)]));
                });
              });
            })
            .listen(8080);
---
apiVersion: v1
kind: Service
metadata: { name: chat }
spec: { selector: { app: chat }, ports: [{ port: 80, targetPort: 8080 }] }
