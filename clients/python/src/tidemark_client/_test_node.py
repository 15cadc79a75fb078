"""A real node for tests, and the tenants that they get on it."""

import itertools
import json
import os
import queue
import shutil
import signal
import subprocess
import tempfile
import threading
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import quote

import httpx

# In a checkout, the launcher may first build the distribution.
_START_SECONDS_MAX = 180
_CALL_SECONDS_MAX = 30
_END_SECONDS_MAX = 5
_LOG_BYTES_MAX = 16 << 10


class NodeError(Exception):
    """The node can't be found or started, or it refuses to set up a test."""


@dataclass(frozen=True)
class Tenant:
    """A test's tenant.

    Attributes:
        url: the node's HTTP address.
        api_key: a key with the role `admin` in this tenant.
        redis_url: the address for Redis clients, with that key as the password.
    """

    name: str
    url: str
    api_key: str = field(repr=False)
    redis_url: str = field(repr=False)

    def put_namespace(self, name: str, **rule: object) -> None:
        """Creates or changes a namespace, as in `put_namespace("orders", kind="sequence")`."""
        with _connect(self.url, self.api_key) as http:
            _call(http, "PUT", f"/v1/namespaces/{quote(name, safe='')}", rule)


def find_launcher(setting: Path | None) -> str:
    """Finds `tidemark` in the directory of the setting or of TIDEMARK_HOME, or else on the PATH."""
    home = setting or os.environ.get("TIDEMARK_HOME")
    if found := shutil.which(os.path.abspath(Path(home, "tidemark")) if home else "tidemark"):
        return found
    if home:
        raise NodeError(
            f"{'tidemark_home' if setting else 'TIDEMARK_HOME'} is {home}, which has no command"
            " 'tidemark'; set it to the directory of an unpacked release"
        )
    raise NodeError(
        "this test needs the command 'tidemark'; put it on the PATH, or set TIDEMARK_HOME or"
        " pytest's setting tidemark_home to its directory"
    )


class Node:
    """A node that serves once it is constructed. It ends with this process at the latest."""

    def __init__(
        self, launcher: str, definitions: Path | None, patience: float = _START_SECONDS_MAX
    ) -> None:
        self._file = definitions
        self._numbers = itertools.count(1)
        self._log = tempfile.TemporaryFile()  # noqa: SIM115
        command = [launcher, "demo", "--nodes", "1", "--http-port", "0", "--redis-port", "0"]
        command += ["--access", "-o", "json"]
        command += ["--apply", str(definitions)] if definitions else []
        try:
            # In a group of its own, so that a stop also reaches a build that the launcher runs.
            self._process = subprocess.Popen(
                command,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=self._log,
                start_new_session=True,
            )
        except OSError as error:
            self._log.close()
            raise NodeError(f"can't run {launcher}: {error}") from None
        try:
            self._url, self._redis_url, self._root_key = self._await_addresses(patience)
            self._definitions = self._read_definitions() if definitions else []
        except NodeError as error:
            self._stop()
            log = self.log()
            self._log.close()
            said = f"; the node wrote:\n{log}" if log else ""
            raise NodeError(f"{launcher} started no test node: {error}{said}") from None
        except BaseException:
            self.close()
            raise

    def create_tenant(self, model: str) -> Tenant:
        """Creates a copy of a tenant of the file; by default of the only one with namespaces."""
        copied = self._definitions_of(model)
        name = f"tidemark-test-{next(self._numbers)}"
        quotas: dict[str, Any] = next((d["fields"] for d in copied if d["type"] == "tenant"), {})
        with _connect(self._url, self._root_key) as http:
            _call(http, "PUT", f"/v1/tenants/{name}", quotas)
            for each in copied:
                if each["type"] == "namespace":
                    path = f"/v1/namespaces/{each['name']}?tenant={name}"
                    _call(http, "PUT", path, each["fields"])
            grants = {"grants": [{"role": "admin"}]}
            key = _call(http, "POST", f"/v1/keys?tenant={name}", grants)["key"]
        return Tenant(name, self._url, key, self._redis_url.replace("://", f"://default:{key}@"))

    def log(self) -> str:
        """Returns the end of the node's standard error."""
        if self._log.closed:
            return ""
        descriptor = self._log.fileno()
        start = max(0, os.fstat(descriptor).st_size - _LOG_BYTES_MAX)
        return os.pread(descriptor, _LOG_BYTES_MAX, start).decode(errors="replace").strip()

    def close(self) -> None:
        self._stop()
        self._log.close()

    def _await_addresses(self, patience: float) -> tuple[str, str, str]:
        lines: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        threading.Thread(target=self._read_line, args=(lines,), daemon=True).start()
        try:
            line = lines.get(timeout=patience)
            if not line:
                raise NodeError(f"it exited with code {self._process.wait(_END_SECONDS_MAX)}")
            addresses = json.loads(line)
            return addresses["http"], addresses["redis"], addresses["root_key"]
        except queue.Empty:
            raise NodeError(f"it did not serve within {patience:g} s") from None
        except (ValueError, LookupError, TypeError, subprocess.TimeoutExpired):
            raise NodeError("it printed no addresses") from None

    def _read_line(self, lines: "queue.SimpleQueue[bytes]") -> None:
        if self._process.stdout:
            with self._process.stdout as output:
                lines.put(output.readline())

    def _read_definitions(self) -> list[dict[str, Any]]:
        with _connect(self._url, self._root_key) as http:
            page = _call(http, "GET", "/v1/definitions")
            definitions: list[dict[str, Any]] = page["definitions"]
            while token := page.get("next_page_token"):
                page = _call(http, "GET", f"/v1/definitions?page_token={quote(token, safe='')}")
                definitions += page["definitions"]
        return definitions

    def _definitions_of(self, model: str) -> list[dict[str, Any]]:
        if model and not self._file:
            raise NodeError(f"tidemark_model = {model} needs tidemark_definitions")
        candidates = sorted({d["tenant"] for d in self._definitions if d["type"] == "namespace"})
        if not model and len(candidates) > 1:
            raise NodeError(
                f"{self._file} has namespaces of the tenants {candidates};"
                " choose one with pytest's setting tidemark_model"
            )
        chosen = model or next(iter(candidates), "default")
        own = [each for each in self._definitions if each["tenant"] == chosen]
        if model and not own:
            raise NodeError(
                f"{self._file} has no tenant {model}; those with namespaces are {candidates}"
            )
        return own

    def _stop(self) -> None:
        for number in (signal.SIGTERM, signal.SIGKILL):
            if self._process.poll() is None:
                with suppress(ProcessLookupError, subprocess.TimeoutExpired):
                    os.killpg(self._process.pid, number)
                    self._process.wait(_END_SECONDS_MAX)


def _connect(url: str, key: str) -> httpx.Client:
    return httpx.Client(
        base_url=url,
        headers={"Authorization": f"Bearer {key}"},
        timeout=_CALL_SECONDS_MAX,
        trust_env=False,
    )


def _call(
    http: httpx.Client, method: str, path: str, body: Mapping[str, object] | None = None
) -> Any:
    try:
        response = http.request(method, path, json=body)
    except httpx.HTTPError as error:
        raise NodeError(f"the test node gave no response to {method} {path}: {error}") from None
    if not response.is_success:
        raise NodeError(f"the test node refused {method} {path}: {response.text}")
    return response.json()
