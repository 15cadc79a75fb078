"""Three real nodes on loopback, with access control enforced."""

import json
import os
import subprocess
import time
from contextlib import closing, suppress
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any

TIDEMARK = Path(__file__).resolve().parents[2] / "tidemark"
WAIT_SECONDS_MAX = 120
# The nodes don't live long enough to repay the optimizing compiler.
ENVIRONMENT = {
    **{name: value for name, value in os.environ.items() if not name.startswith("TIDEMARK_")},
    "TIDEMARK_JAVA_OPTS": "-XX:TieredStopAtLevel=1",
}


@dataclass(frozen=True)
class Response:
    status: int
    headers: dict[str, str]
    body: bytes


@dataclass(frozen=True)
class Request:
    method: str
    path: str
    headers: dict[str, str]
    body: bytes = b""

    def send(self, port: int) -> Response:
        """Returns the node's response, or 502 as a load balancer would."""
        with (
            suppress(OSError, HTTPException),
            closing(HTTPConnection("127.0.0.1", port, timeout=30)) as connection,
        ):
            connection.request(self.method, self.path, self.body, self.headers)
            response = connection.getresponse()
            return Response(response.status, dict(response.getheaders()), response.read())
        return Response(502, {}, b"Bad Gateway")


class Cluster:
    def __init__(self, directory: Path, first_port: int, launcher: Path = TIDEMARK) -> None:
        self._launcher = launcher
        self.directory = directory
        self.ports = {f"n{i + 1}": first_port + 2 * i for i in range(3)}
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        self._key_file = directory / "root.key"
        subprocess.check_output([launcher, "access", "draw", self._key_file])
        shown = subprocess.check_output([launcher, "access", "show-key", self._key_file])
        self.root_key = shown.decode().strip()

    def start_stopped_nodes(self) -> None:
        raft = {name: f"127.0.0.1:{port + 1}" for name, port in self.ports.items()}
        for name in self.ports.keys() - self._running.keys():
            command = [
                str(self._launcher),
                "server",
                f"--name={name}",
                f"--data-dir={self.directory / name}",
                f"--http=127.0.0.1:{self.ports[name]}",
                f"--raft={raft[name]}",
                f"--peers={','.join(map('='.join, raft.items()))}",
                f"--root-key-file={self._key_file}",
                "--cluster-id-file=none",
            ]
            with self._log(name).open("ab") as log:
                self._running[name] = subprocess.Popen(
                    command, env=ENVIRONMENT, stdout=log, stderr=log
                )
        end = time.monotonic() + WAIT_SECONDS_MAX
        for name, port in self.ports.items():
            while Request("GET", "/health/readiness", {}).send(port).status != 200:
                if self._running[name].poll() is not None or time.monotonic() > end:
                    raise RuntimeError(f"{name} is not ready:\n{self._log(name).read_text()}")
                time.sleep(0.1)

    def call(self, method: str, path: str, body: object = None) -> Any:
        """Sends an idempotent request past the proxies. It must succeed."""
        headers = {"Authorization": f"Bearer {self.root_key}"}
        request = Request(method, path, headers, b"" if body is None else json.dumps(body).encode())
        port = self.ports[min(self._running)]
        end = time.monotonic() + WAIT_SECONDS_MAX
        while (response := request.send(port)).status in (502, 503) and time.monotonic() < end:
            time.sleep(0.1)
        assert response.status < 300, f"{method} {path}: {response}"
        return json.loads(response.body)

    def supported_level(self) -> int:
        return int(self.call("GET", "/v1/cluster/upgrade")["target_level"])

    def leader(self) -> str:
        end = time.monotonic() + WAIT_SECONDS_MAX
        while (leader := self.call("GET", "/v1/cluster").get("leader")) not in self._running:
            assert time.monotonic() < end, "no leader was elected"
            time.sleep(0.1)
        return str(leader)

    def kill_leader(self) -> None:
        self._kill(self.leader())

    def running(self) -> int:
        return len(self._running)

    def close(self) -> None:
        for name in list(self._running):
            self._kill(name)

    def _kill(self, name: str) -> None:
        with self._running.pop(name) as process:
            process.kill()

    def _log(self, name: str) -> Path:
        return self.directory / f"{name}.log"
