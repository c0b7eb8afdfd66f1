# An app that writes all its paths from the root, and needs a cookie and a redirect.
apiVersion: v1
kind: Pod
metadata: { name: form, labels: { app: form } }
spec:
  containers:
    - name: form
      image: node:24-alpine
      readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 }
      command:
        - node
        - -e
        - |
          let entry = '';
          // A page that is left at once aborts its request.
          const script = 'fetch("/host").then((r) => r.text()).then((host) => (document.title = host), () => {})';
          require('http').createServer((request, response) => {
            const send = (type, body) => response.writeHead(200, { 'content-type': type }).end(body);
            if (request.url === '/app.js') return send('text/javascript', script);
            if (request.url === '/host') return send('text/plain', request.headers.host);
            if (request.url === '/thanks')
              return send('text/html', `<h1>${entry} ${request.headers.cookie}</h1><a href="/">Back</a>
                <button onclick="location = '/'">Home</button>`);
            if (request.method === 'GET')
              return send('text/html', '<script src="/app.js"></script><form method="post" action="/sign"><input name="text"></form>');
            request.on('data', (bytes) => (entry = String(bytes)));
            request.on('end', () => response.writeHead(303, { location: '/thanks', 'set-cookie': 'guest=7' }).end());
          }).listen(8080);
---
apiVersion: v1
kind: Service
metadata: { name: form }
spec: { selector: { app: form }, ports: [{ port: 8080 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: form }
spec:
  tls: [{ hosts: [safe.localhost] }]
  rules:
    - host: web.localhost
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: form, port: { number: 8080 } } } }] }
    - host: safe.localhost
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: form, port: { number: 8080 } } } }] }
