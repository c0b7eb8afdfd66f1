import socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        text = "You've hit " + socket.gethostname() + "\n"
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; charset=utf-8")
        self.end_headers()
        self.wfile.write(text.encode())


print("Server starting...", flush=True)
ThreadingHTTPServer(("0.0.0.0", 8080), Handler).serve_forever()
