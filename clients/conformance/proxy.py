"""A faulty proxy for each node, and a webhook receiver."""

import json
import re
import socket
import ssl
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from dataclasses import dataclass, field
from enum import StrEnum, auto
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from random import Random
from threading import Event, Lock, Thread

from cluster import Cluster, Request, Response

HOP_HEADERS = {"connection", "content-length", "transfer-encoding"}


class Action(StrEnum):
    FORWARD = auto()
    DROP_REQUEST = auto()
    DROP_RESPONSE = auto()
    CUT_RESPONSE = auto()  # Closes the connection after half of the body.
    STALL_RESPONSE = auto()  # Sends half of the body, and keeps the connection open.
    DELAY = auto()
    SLOW_RESPONSE = auto()  # Responds `seconds` after the request arrived.
    HOLD = auto()  # Never responds. The node gets the request at the step `deliver_held`.
    DUPLICATE = auto()  # Sends the request to all nodes at once.
    RESPOND = auto()  # Returns the fault's response after `seconds`, and forwards nothing.
    REPLACE_RESPONSE = auto()
    KILL_LEADER = auto()  # Forwards the request, kills the leader, and drops the response.


@dataclass
class Fault:
    """Applies to the requests in whose method and path the pattern `match` is found."""

    do: str
    match: str = ""
    times: int | None = None
    chance: float = 1
    seconds: float = 0
    status: int = 200
    headers: dict[str, str] = field(default_factory=dict)
    body: object = ""

    def response(self) -> Response:
        if isinstance(self.body, str):
            return Response(self.status, self.headers, self.body.encode())
        media_type = "application/json" if self.status < 400 else "application/problem+json"
        headers = {"Content-Type": media_type, **self.headers}
        return Response(self.status, headers, json.dumps(self.body).encode())


class Exchange(BaseHTTPRequestHandler):
    """Closes the connection unless a whole response was sent."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: "Server"

    def handle(self) -> None:
        with suppress(OSError):  # Clients hang up, and reject certificates.
            super().handle()

    def dispatch(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        headers = {name.lower(): value for name, value in self.headers.items()}
        self.close_connection = True
        self.server.handler(Request(self.command, self.path, headers, body), self)

    do_GET = do_PUT = do_POST = do_DELETE = dispatch

    def respond(self, response: Response, whole: bool = True) -> None:
        self.send_response_only(response.status)
        for name, value in response.headers.items():
            if name.lower() not in HOP_HEADERS:
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(response.body)))
        self.end_headers()
        self.wfile.write(response.body if whole else response.body[: len(response.body) // 2])
        self.close_connection = not whole


Handler = Callable[[Request, Exchange], None]


class Server(ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, handler: Handler) -> None:
        super().__init__(("127.0.0.1", 0), Exchange)
        self.handler = handler


class Network:
    def __init__(self, cluster: Cluster, random: Random) -> None:
        self.faults: list[Fault] = []
        self.log: list[str] = []
        self.ports: list[int] = []  # Of the node that each logged request was meant for.
        self.held: list[Callable[[], Response]] = []
        self.webhooks: list[Request] = []
        self._cluster = cluster
        self._random = random
        self._lock = Lock()
        self._closed = Event()
        self._resources = ExitStack()

        proxies = [partial(self._proxy, port) for port in cluster.ports.values()]
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(cluster.directory / "proxy.pem", cluster.directory / "proxy.key")
        self.urls = [self._serve(proxy) for proxy in proxies]
        self.tls_url = self._serve(proxies[0], tls)
        self.receiver_url = self._serve(self._receive) + "/undo"
        # A socket that doesn't listen refuses connections, and keeps others off its port.
        dead = self._resources.enter_context(socket.socket())
        dead.bind(("127.0.0.1", 0))
        self.dead_url = f"http://127.0.0.1:{dead.getsockname()[1]}"

    def close(self) -> None:
        self._closed.set()
        self._resources.close()

    def _serve(self, handler: Handler, tls: ssl.SSLContext | None = None) -> str:
        server = self._resources.enter_context(Server(handler))
        if tls:
            server.socket = tls.wrap_socket(
                server.socket, server_side=True, do_handshake_on_connect=False
            )
        Thread(target=partial(server.serve_forever, poll_interval=0.05), daemon=True).start()
        self._resources.callback(server.shutdown)
        return f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"

    def _receive(self, request: Request, exchange: Exchange) -> None:
        self.webhooks.append(request)
        exchange.respond(Response(200, {}, b""))

    def _choose(self, port: int, request: Request) -> Fault:
        if request.path.startswith("/health/"):
            return Fault(Action.FORWARD)  # Only some clients probe.
        line = f"{request.method} {request.path}"
        with self._lock:
            fault = next(
                each
                for each in [*self.faults, Fault(Action.FORWARD)]
                if each.times != 0
                and re.search(each.match, line)
                and self._random.random() < each.chance
            )
            if fault.times:
                fault.times -= 1
            self.log.append(f"{line} {request.body.decode()} ({fault.do})")
            self.ports.append(port)
            return fault

    def _proxy(self, port: int, request: Request, exchange: Exchange) -> None:
        fault = self._choose(port, request)
        forward = partial(request.send, port)
        match Action(fault.do):
            case Action.FORWARD:
                exchange.respond(forward())
            case Action.DROP_REQUEST:
                pass
            case Action.DROP_RESPONSE:
                forward()
            case Action.CUT_RESPONSE:
                exchange.respond(forward(), whole=False)
            case Action.STALL_RESPONSE:
                exchange.respond(forward(), whole=False)
                self._closed.wait()
            case Action.DELAY:
                time.sleep(self._random.uniform(0, 0.2))
                exchange.respond(forward())
            case Action.SLOW_RESPONSE:
                due = time.monotonic() + fault.seconds
                response = forward()
                self._closed.wait(due - time.monotonic())
                exchange.respond(response)
            case Action.HOLD:
                self.held.append(forward)
                self._closed.wait()
            case Action.DUPLICATE:
                with ThreadPoolExecutor() as pool:
                    responses = list(pool.map(request.send, self._cluster.ports.values()))
                exchange.respond(self._random.choice(responses))
            case Action.RESPOND:
                self._closed.wait(fault.seconds)
                exchange.respond(fault.response())
            case Action.REPLACE_RESPONSE:
                forward()
                exchange.respond(fault.response())
            case Action.KILL_LEADER:
                forward()
                self._cluster.kill_leader()


def create_certificates(directory: Path) -> None:
    """Writes ca.pem, and the certificate that this CA issued to the TLS proxy."""
    common = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
    ca = "-subj /CN=ca -keyout ca.key -out ca.pem -addext keyUsage=keyCertSign"
    proxy = (
        "-subj /CN=proxy -keyout proxy.key -out proxy.pem -CA ca.pem -CAkey ca.key"
        " -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE"
    )
    for options in (ca, proxy):
        subprocess.run(f"{common} {options}".split(), cwd=directory, check=True)
