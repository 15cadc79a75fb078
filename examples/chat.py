#!/usr/bin/env python3
"""A chat numbers its messages while the leader is killed and responses are lost.

Each message takes the next number of its conversation and of two inboxes in one request, and a timestamp.
Exits with an error if a series has a gap or a repeated number, or if a timestamp is out of order.
"""
import argparse
import json
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import time
import uuid
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any

TIDEMARK = Path(__file__).resolve().parents[1] / "tidemark"
SECONDS_MAX = 300
USERS = 50
SERIES_MAX = 1000


@dataclass(frozen=True)
class Node:
    name: str
    address: str
    pid: int


class Client:
    """One thread's connection. It moves to the next node if a request fails, and sends that again."""

    def __init__(self, nodes: list[Node]) -> None:
        self.nodes = random.sample(nodes, len(nodes))
        self.connection = HTTPConnection(self.nodes[0].address, timeout=10)
        self.retries = 0

    def fail_over(self) -> None:
        self.retries += 1
        self.nodes.append(self.nodes.pop(0))
        self.connection.close()
        self.connection = HTTPConnection(self.nodes[0].address, timeout=10)

    def call(self, method: str, path: str, body: object = None, key: str = "") -> Any:
        content = None if body is None else json.dumps(body).encode()
        end = time.monotonic() + SECONDS_MAX
        while time.monotonic() < end:
            try:
                self.connection.request(method, path, content, {"Idempotency-Key": key} if key else {})
                response = self.connection.getresponse()
                result = json.load(response)
                if response.status < 300:
                    return result
                expect(response.status in (429, 503), f"{method} {path}: {result}")
            except (OSError, HTTPException):
                pass  # The request may have been executed. With its key, that doesn't matter.
            self.fail_over()
            time.sleep(0.1)
        sys.exit(f"chat.py: no node answered {method} {path}")


def expect(condition: bool, otherwise: str) -> None:
    if not condition:
        sys.exit(f"chat.py: {otherwise}")


def kill_leader(client: Client) -> None:
    while not (name := client.call("GET", "/v1/cluster").get("leader")):
        time.sleep(0.1)
    os.kill(next(node.pid for node in client.nodes if node.name == name), signal.SIGKILL)
    print(f"killed the leader, {name}", flush=True)


class Chat:
    def __init__(self, nodes: list[Node]) -> None:
        self.nodes = nodes
        run = uuid.uuid4().hex[:8]
        self.namespace, self.clock = f"chat-{run}", f"clock-{run}"
        client = Client(nodes)
        client.call("PUT", f"/v1/namespaces/{self.namespace}", {"kind": "sequence", "series_counter": "unprinted"})
        client.call("PUT", f"/v1/namespaces/{self.clock}", {"kind": "timestamp"})
        # What the chat's database would hold.
        self.numbers: list[tuple[str, int]] = []
        self.timestamps: list[int] = []

    def send_all(self, rooms: list[int], kills_leader: bool) -> int:
        """Sends a message to each room, and returns the number of retries."""
        client = Client(self.nodes)
        for i, room in enumerate(rooms):
            message = str(uuid.uuid4())
            series = [f"room:{room}", *(f"inbox:{user}@example.com" for user in random.sample(range(USERS), 2))]
            request = {"namespace": self.namespace, "series": series}
            ids = client.call("POST", "/generate", request, key=message)["ids"]
            fatal = kills_leader and i == len(rooms) // 2
            if fatal:
                kill_leader(client)
            if fatal or i % 20 == 0:  # Assume that the response never arrived.
                client.fail_over()
                again = client.call("POST", "/generate", request, key=message)["ids"]
                expect(again == ids, f"{series} got {ids}, and {again} on a retry")
            self.numbers.extend(zip(series, map(int, ids), strict=True))
            self.stamp(client)
        return client.retries

    def stamp(self, client: Client) -> None:
        earlier = self.timestamps[-1] if self.timestamps else 0  # Of any sender, from any node.
        timestamp = int(client.call("POST", "/generate", {"namespace": self.clock})["id"])
        expect(timestamp > earlier, f"timestamp {timestamp} came after {earlier}")
        self.timestamps.append(timestamp)

    def check(self) -> None:
        expect(len(set(self.timestamps)) == len(self.timestamps), "a timestamp came twice")
        by_series: dict[str, list[int]] = defaultdict(list)
        for name, number in self.numbers:
            by_series[name].append(number)
        client, names = Client(self.nodes), list(by_series)
        for start in range(0, len(names), SERIES_MAX):
            request = {"series": names[start : start + SERIES_MAX]}
            for each in client.call("POST", f"/v1/namespaces/{self.namespace}/series/read", request)["series"]:
                numbers = sorted(by_series[each["name"]])
                expect(numbers == list(range(1, int(each["last"] or 0) + 1)), f"{each} has issued {numbers}")


@contextmanager
def demo(port: int) -> Iterator[Path]:
    """Runs three nodes, and yields the file with the demo's output."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as work:
        output = Path(work, "demo.out")
        options = [f"--http-port={port}", f"--raft-port={port + 100}", f"--data-dir={work}/nodes"]
        command = [str(TIDEMARK), "demo", *options]
        with output.open("w") as file, subprocess.Popen(command, stdout=file, stderr=file) as process:
            try:
                while len(nodes_in(output)) < 3:
                    expect(process.poll() is None, f"the demo ended: {output.read_text()}")
                    time.sleep(0.2)
                yield output
            finally:
                process.terminate()


def nodes_in(output: Path) -> list[Node]:
    """Reads the table that the demo prints: NODE HTTP RAFT PID LOG."""
    rows = re.findall(r"(?m)^(n\d) +http://(\S+) +\S+ +(\d+) ", output.read_text())
    return [Node(name, address, int(pid)) for name, address, pid in rows]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--conversations", type=int, default=100, help="such as 100000 (default: 100)")
    parser.add_argument("--messages", type=int, default=3, help="in each conversation (default: 3)")
    parser.add_argument("--senders", type=int, default=8, help="concurrent requests (default: 8)")
    parser.add_argument("--port", type=int, default=18440, help="the first of three for HTTP; Raft's are 100 higher")
    parser.add_argument("--demo-output", type=Path, help="kill the leader of the running demo that wrote this file")
    options = parser.parse_args()
    if min(options.conversations, options.messages, options.senders) < 1:
        parser.error("--conversations, --messages and --senders must be at least 1")
    rooms = list(range(options.conversations)) * options.messages
    random.shuffle(rooms)
    with nullcontext(options.demo_output) if options.demo_output else demo(options.port) as output:
        nodes = nodes_in(output)
        expect(len(nodes) >= 3, f"{output} doesn't list the nodes of a demo")
        chat = Chat(nodes)
        begun = time.monotonic()
        with ThreadPoolExecutor(options.senders) as pool:
            senders = range(options.senders)
            retries = sum(pool.map(lambda i: chat.send_all(rooms[i :: len(senders)], kills_leader=i == 0), senders))
        seconds = time.monotonic() - begun
        chat.check()
    print(f"{len(rooms)} messages in {options.conversations} conversations took {seconds:.1f} s, with {retries} retries")
    print("no series has a gap or a repeated number, and the timestamps are in order")


if __name__ == "__main__":
    main()
