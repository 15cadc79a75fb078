"""A scripted HTTP server that stands in for a node."""

import contextlib
import itertools
import json
import threading
import time
from collections import deque, namedtuple
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

Received = namedtuple("Received", "method path headers body port")
Reply = namedtuple("Reply", "status body retry_after", defaults=[None])

DROP = object()
HANG = object()
SLOW_HEADERS = b"HTTP/1.1 200 OK\r\nServer: "
SLOW_BODY = b"HTTP/1.1 200 OK\r\nContent-Length: 9999\r\n\r\n"


def problem(status, code, *, outcome="refused", retryable=False, retry_after=None):
    body = {"code": code, "detail": "why", "outcome": outcome, "retryable": retryable}
    return Reply(status, body, retry_after)


def transaction(state, ids=None):
    reserved = [{"namespace": "invoices", "ids": ids}]
    return {"id": "order-1", "state": state, "attempt": "7", "reserved": reserved}


def wait_until(condition):
    end = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < end, "the condition didn't become true"
        time.sleep(0.01)


class FakeNode(ThreadingHTTPServer):
    """Issues consecutive numbers, unless it has a script."""

    request_queue_size = 128

    def __init__(self):
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.requests = []
        self.stopping = threading.Event()
        self._lock = threading.Lock()
        self._script = deque()
        self._numbers = map(str, itertools.count(1))
        self._refs = {}

    @contextlib.contextmanager
    def running(self):
        with self:
            threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()
            yield self
            self.stopping.set()
            self.shutdown()

    def script(self, *replies):
        """Sets the replies. The last one repeats, a dict has status 200, a function is called."""
        with self._lock:
            self._script = deque(replies)

    def reply_to(self, request):
        with self._lock:
            self.requests.append(request)
            if self._script:
                return self._script.popleft() if len(self._script) > 1 else self._script[0]
            if ref := request.body.get("ref"):
                if ref not in self._refs:
                    self._refs[ref] = next(self._numbers)
                return {"id": self._refs[ref]}
            return {"ids": list(itertools.islice(self._numbers, request.body["count"]))}


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        with contextlib.suppress(ConnectionError):
            super().handle()

    def respond(self):
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        request = Received(self.command, self.path, self.headers, body, self.client_address[1])
        reply = self.server.reply_to(request)
        if callable(reply):
            reply = reply()
        if reply is HANG:
            self.server.stopping.wait()
        if reply in (SLOW_HEADERS, SLOW_BODY):
            self.wfile.write(reply)
            while not self.server.stopping.wait(0.01):
                self.wfile.write(b"x")
        if reply in (DROP, HANG, SLOW_HEADERS, SLOW_BODY):
            self.close_connection = True
            return
        if isinstance(reply, dict):
            reply = Reply(200, reply)
        content = json.dumps(reply.body).encode()
        self.send_response_only(reply.status)
        self.send_header("Content-Length", str(len(content)))
        if reply.retry_after:
            self.send_header("Retry-After", str(reply.retry_after))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_PUT = do_POST = do_DELETE = respond
