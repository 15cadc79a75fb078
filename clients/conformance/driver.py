"""The process that calls one client library."""

import json
import os
import select
import signal
import time
from contextlib import suppress
from pathlib import Path
from subprocess import PIPE, Popen
from typing import Any

CLIENTS = Path(__file__).resolve().parents[1]
COMMANDS = {
    "java": ["java/conformance/driver"],
    "python": ["python/conformance/driver"],
    "python-async": ["python/conformance/driver", "--async"],
    "typescript": ["typescript/conformance/driver"],
    "go": ["go/conformance/driver"],
}
RESPONSE_SECONDS_MAX = 180  # The first response may need a build.


class Driver:
    """Starts on the first request, and on the first after `close`."""

    def __init__(self, name: str) -> None:
        self.name = name
        self._process: Popen[bytes] | None = None

    def start(self, url: str) -> None:
        """Waits for the driver's build, which would slow down the scenarios of other drivers."""
        self.send({"op": "connect", "urls": [url], "deadline_ms": 1000})

    def freeze(self, seconds: float) -> None:
        """Stops the driver for a while. It resumes with the next request, as a function does."""
        assert self._process is not None
        os.killpg(self._process.pid, signal.SIGSTOP)
        time.sleep(seconds)

    def send(self, request: dict[str, Any]) -> Any:
        if self._process is None:
            program, *arguments = COMMANDS[self.name]
            command = [str(CLIENTS / program), *arguments]
            self._process = Popen(command, stdin=PIPE, stdout=PIPE, process_group=0)
        requests, responses = self._process.stdin, self._process.stdout
        assert requests and responses
        requests.write(json.dumps(request).encode() + b"\n")
        requests.flush()
        os.killpg(self._process.pid, signal.SIGCONT)
        readable, _, _ = select.select([responses], [], [], RESPONSE_SECONDS_MAX)
        assert readable, f"the driver didn't respond within {RESPONSE_SECONDS_MAX} s"
        line = responses.readline()
        assert line, f"the {self.name} driver exited"
        return json.loads(line)

    def close(self) -> None:
        """Kills the driver, together with a wrapper that started it."""
        if self._process is not None:
            with suppress(ProcessLookupError, BrokenPipeError), self._process as process:
                os.killpg(process.pid, signal.SIGKILL)
            self._process = None
