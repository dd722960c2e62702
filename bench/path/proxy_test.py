"""Tests the proxy against an echo server on loopback. Needs openssl."""
import concurrent.futures
import gzip
import http.client
import http.server
import pathlib
import subprocess
import tempfile
import threading
import time
import unittest

import proxy


class Echo(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response_only(int(self.headers["Status"]))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


def ask(client, path, body=None, status=200):
    client.request("GET" if body is None else "POST", path, body, {"Status": status})
    answer = client.getresponse()
    return answer.status, answer.read()


class ProxyTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.forge = "http://127.0.0.1:%d" % self.serve(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Echo))

    def serve(self, server):
        threading.Thread(target=self.enterContext(server).serve_forever, args=(0.01,)).start()
        self.addCleanup(server.shutdown)
        return server.server_port

    def start(self, forge, *options, scheme="http", delay=0):
        server = proxy.Proxy(proxy.parse([f"{scheme}://127.0.0.1:0", forge, f"--delay={delay}", f"--log={self.folder}/log", *options]))
        self.addCleanup(server.log.close)
        return self.serve(server)

    def client(self, port):
        client = http.client.HTTPConnection("127.0.0.1", port)
        self.addCleanup(client.close)
        return client

    def test_connections_are_delayed_side_by_side(self):
        port = self.start(self.forge, delay=250)
        clients = [self.client(port) for _ in range(5)]
        with concurrent.futures.ThreadPoolExecutor(5) as pool:
            for expected in (0.75, 0.25):
                start = time.monotonic()
                list(pool.map(lambda client: ask(client, "/"), clients))
                self.assertTrue(expected <= time.monotonic() - start < expected + 0.45)

    def test_requests_are_relayed_and_counted(self):
        client = self.client(self.start(self.forge))
        ask(client, "/a.git/info/refs?service=git-upload-pack", status=401)
        ask(client, "/a.git/info/refs?service=git-upload-pack")
        ask(client, "/a.git/info/refs?service=git-receive-pack")
        self.assertEqual(ask(client, "/a.git/git-receive-pack", iter([b"in\r\n", b"chunks"])), (200, b"in\r\nchunks"))
        self.assertEqual(ask(client, "/api/v1/pulls", status=304), (304, b""))
        ask(client, "/api/v1/issues/1/comments", b"a\nplan")
        lines = [line.split("\t") for line in (self.folder / "log").read_text().splitlines()]
        self.assertEqual([line[1] for line in lines], ["other", "fetch", "push", "other", "read", "write"])
        self.assertEqual([line[5] for line in lines if line[5]], ["a plan"])

    def test_a_fetch_with_protocol_2_counts_once(self):
        self.assertEqual(proxy.kind("GET", "/a.git/info/refs?service=git-upload-pack", 200, b"", b"000eversion 2\n"), "other")
        self.assertEqual(proxy.kind("POST", "/a.git/git-upload-pack", 200, gzip.compress(b"0013command=ls-refs"), b""), "fetch")
        self.assertEqual(proxy.kind("POST", "/a.git/git-upload-pack", 200, b"0011command=fetch", b""), "other")

    def test_tls_is_served_and_verified(self):
        cert, key = self.folder / "cert", self.folder / "key"
        request = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=forge -addext subjectAltName=IP:127.0.0.1"
        subprocess.run([*request.split(), "-out", cert, "-keyout", key], check=True, capture_output=True)
        forge = "https://127.0.0.1:%d" % self.start(self.forge, f"--cert={cert}", f"--key={key}", scheme="https")
        client = self.client(self.start(forge, f"--ca={cert}"))
        for body in (b"x" * 1_000_000, b""):
            self.assertEqual(ask(client, "/", body), (200, body))
        self.assertEqual(ask(self.client(self.start(forge)), "/")[0], 502)


if __name__ == "__main__":
    unittest.main()
