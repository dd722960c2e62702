"""Puts one forge at a distance, and logs its requests.

A line of the log has these fields, between tabs: the time of the forge's answer in milliseconds, the kind of request, its method,
path and status, and the body if it writes a comment. The log is created once the proxy listens.
"""
import argparse
import contextlib
import gzip
import http.client
import http.server
import select
import ssl
import time
from urllib.parse import urlsplit

HOP_HEADERS = {"connection", "content-length", "expect", "host", "keep-alive", "transfer-encoding", "upgrade"}
HANDSHAKE_ROUND_TRIPS = 2


def plain(data):
    return gzip.decompress(data) if data.startswith(b"\x1f\x8b") else data


def kind(method, path, status, body, answer):
    """Counts a Git conversation once, although it takes several requests and may begin with a 401."""
    if path.startswith("/api/"):
        return "read" if method in ("GET", "HEAD") else "write"
    # Protocol 2 lists refs in a request of its own, and a client may skip the one before it.
    if status == 200 and path.endswith("/info/refs?service=git-upload-pack") and b"version 2" not in plain(answer)[:64]:
        return "fetch"
    if status == 200 and path.endswith("/git-upload-pack") and b"command=ls-refs" in plain(body):
        return "fetch"
    if status == 200 and path.endswith("/info/refs?service=git-receive-pack"):
        return "push"
    return "other"


class Relay(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        self.forge = self.server.connect()
        time.sleep(HANDSHAKE_ROUND_TRIPS * self.server.delay)
        with contextlib.closing(self.forge), contextlib.suppress(ConnectionError, ssl.SSLError):
            super().handle()

    def read_body(self):
        if self.headers.get("Transfer-Encoding", "").lower() != "chunked":
            return self.rfile.read(int(self.headers.get("Content-Length", 0)))
        chunks = []
        while size := int(self.rfile.readline().split(b";")[0], 16):
            chunks.append(self.rfile.read(size))
            self.rfile.readline()
        while self.rfile.readline().strip():
            pass
        return b"".join(chunks)

    def ask_forge(self, body):
        # An idle connection is readable only if the forge has closed it.
        if self.forge.sock and select.select([self.forge.sock], [], [], 0)[0]:
            self.forge.close()
        headers = {name: value for name, value in self.headers.items() if name.lower() not in HOP_HEADERS}
        try:
            self.forge.request(self.command, self.path, body or None, headers)
            answer = self.forge.getresponse()
            return answer.status, answer.getheaders(), answer.read()
        except (OSError, http.client.HTTPException) as error:
            self.forge.close()
            return 502, [], str(error).encode()

    def relay(self):
        body = self.read_body()
        time.sleep(self.server.delay / 2)
        status, headers, content = self.ask_forge(body)
        self.server.record(self.command, self.path, status, body, content)
        time.sleep(self.server.delay / 2)
        self.send_response_only(status)
        for name, value in headers:
            if name.lower() not in HOP_HEADERS:
                # A redirect or the link to a next page must not lead around the proxy.
                self.send_header(name, value.replace(self.server.options.forge, self.server.options.url))
        if status not in (204, 304):
            self.send_header("Content-Length", len(content))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = relay


class Proxy(http.server.ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self, options):
        own = urlsplit(options.url)
        super().__init__((own.hostname, own.port), Relay)
        self.options = options
        self.delay = options.delay / 1000
        self.trust = ssl.create_default_context(cafile=options.ca)
        # From Python 3.13 on, strict checks refuse the local cluster's certificates, which have no key identifiers.
        self.trust.verify_flags &= ~ssl.VERIFY_X509_STRICT
        if own.scheme == "https":
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(options.cert, options.key)
            self.socket = tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        self.log = open(options.log, "ab", buffering=0)

    def connect(self):
        forge = urlsplit(self.options.forge)
        if forge.scheme == "https":
            return http.client.HTTPSConnection(forge.netloc, context=self.trust)
        return http.client.HTTPConnection(forge.netloc)

    def record(self, method, path, status, body, answer):
        comment = b" ".join(body.split()) if "/comments" in path else b""
        fields = f"{time.time_ns() // 1_000_000}\t{kind(method, path, status, body, answer)}\t{method}\t{path}\t{status}\t"
        self.log.write(fields.encode() + comment + b"\n")


def parse(arguments=None):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url", help="where to listen, such as http://127.0.0.1:3001")
    parser.add_argument("forge", help="the URL to which all requests go")
    parser.add_argument("--delay", type=int, required=True, help="milliseconds for a round trip")
    parser.add_argument("--log", required=True)
    parser.add_argument("--cert", help="the proxy's certificate, for https")
    parser.add_argument("--key", help="its private key")
    parser.add_argument("--ca", help="the authority of the forge's certificate")
    return parser.parse_args(arguments)


if __name__ == "__main__":
    Proxy(parse()).serve_forever()
