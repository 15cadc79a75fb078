"""Interprets a scenario. The first key of a step names a method, and the others its options."""

import base64
import hmac
import json
import re
import secrets
import time
import uuid
from string import Template
from typing import Any

from cluster import Cluster
from driver import Driver
from proxy import Action, Fault, Network

EVENTUALLY_SECONDS_MAX = 30
CLOCK_SLACK_MS = 60_000
# What a scenario can need that no fake has. The fakes run all other scenarios.
NEEDS = {"credentials", "network", "other processes", "rules", "webhooks"}
WAY_OUT = ("tidemark demo --nodes 1", "docs/guides/testing.md")
Json = dict[str, Any]


def matches(actual: Any, expected: Any) -> bool:
    """Compares JSON values, but ignores the fields that `expected` doesn't name."""
    if expected == "...":
        return actual is not None
    if isinstance(expected, dict) and isinstance(actual, dict):
        return all(name in actual and matches(actual[name], expected[name]) for name in expected)
    if isinstance(expected, list) and isinstance(actual, list):
        return len(actual) == len(expected) and all(map(matches, actual, expected))
    return type(actual) is type(expected) and bool(actual == expected)


def check(actual: Any, expected: Any) -> None:
    assert matches(actual, expected), f"expected {expected}, but got {actual}"


class OfflineScenario:
    """The steps that need no cluster. On its own, it runs them against a client's fake."""

    def __init__(self, driver: Driver) -> None:
        self._driver = driver
        self._name = "s" + secrets.token_hex(6)
        self._seen: set[str] = set()
        self._variables: Json = {
            "name": self._name,
            "receiver": "http://receiver.invalid/undo",
            "longest_name": "x" * 255,
            "longest_namespace": self._name.ljust(63, "x"),
            "longest_id": self._name.ljust(64, "x"),
            "longest_body": "ü" * 1024,
            "128_emoji": "\N{PACKAGE}" * 128,  # A node counts each as two characters.
            "most_items": [{"namespace": self._name}] * 16,
            "too_many_items": [{"namespace": self._name}] * 17,
            "most_names": [str(i) for i in range(1000)],
            "thousand_ones": ["1"] * 1000,
            "too_many_names": [str(i) for i in range(1001)],
        }

    def run(self, scenario: Json) -> None:
        rules = self._expand(scenario.get("namespaces", {})).items()
        fake = {
            "fake": True,
            "unprinted_series": [
                name for name, rule in rules if rule.get("series_counter") == "unprinted"
            ],
            "timestamps": [name for name, rule in rules if rule["kind"] == "timestamp"],
        }
        self.send({"op": "connect", "urls": [], "deadline_ms": 60_000, **fake}, {"ok": None})
        self.repeat([1, 1], [step for step in scenario["steps"] if "faults" not in step])
        following = {"op": "generate_for", "namespace": self._name, "ref": "after the scenario"}
        self.send(following, {"ok": {"id": str(scenario.get("numbers", 0) + 1)}})

    def _step(self, step: Json) -> None:
        (method, argument), *options = step.items()
        try:
            getattr(self, method)(argument, **dict(options))
        except AssertionError as failure:
            failure.add_note(f"in {method}: {argument}")
            raise

    def _expand(self, value: Any) -> Any:
        if isinstance(value, dict):
            return {
                self._expand(name): each if name == "steps" else self._expand(each)
                for name, each in value.items()
            }
        if isinstance(value, list):
            return [self._expand(each) for each in value]
        if isinstance(value, str):
            if value.startswith("$") and value[1:] in self._variables:
                return self._variables[value[1:]]
            return Template(value).substitute(self._variables)
        return value

    def repeat(self, bounds: list[int], steps: list[Json]) -> None:
        """Runs steps for each `$i` within the inclusive bounds."""
        for i in range(bounds[0], bounds[1] + 1):
            self._variables["i"] = str(i)
            for step in steps:
                self._step(self._expand(step))

    def eventually(self, step: Json) -> None:
        """Repeats a step until it passes."""
        end = time.monotonic() + EVENTUALLY_SECONDS_MAX
        while True:
            try:
                return self._step(step)
            except AssertionError:
                if time.monotonic() > end:
                    raise
                time.sleep(0.1)

    def send(
        self, request: Json, expect: Json, seconds: list[float] | None = None, save: str = ""
    ) -> None:
        """Calls the driver. `seconds` bounds the duration; `save` keeps a field as a variable."""
        begun = time.monotonic()
        response = self._driver.send(request)
        elapsed = time.monotonic() - begun
        check(response, expect)
        assert not seconds or seconds[0] <= elapsed <= seconds[1], f"it took {elapsed:.2f} s"
        if save:
            self._variables[save] = response["ok"][save]

    def each(self, changes: list[Json], send: Json, expect: Json) -> None:
        """Calls the driver with each variation of a request, and expects the same response."""
        for change in changes:
            self._step({"send": send | change, "expect": expect})

    def unsupported(self, feature: str, send: Json, expect: Json) -> None:
        """A cluster responds as expected. A fake must name the feature, and point to a node."""
        response = self._driver.send(send)
        message = json.dumps(response.get("error"))
        assert all(part in message for part in (f"support {feature}", *WAY_OUT)), response

    def uuids(self, request: Json) -> None:
        """Calls the driver for IDs, which must be increasing UUIDs of version 7."""
        ids = self._driver.send(request)["ok"]
        assert {uuid.UUID(each).version for each in ids} == {7}, ids
        assert ids == sorted(set(ids)), f"these don't increase: {ids}"

    def new_ids(self, request: Json, count: int) -> None:
        """Calls the driver, which must return strings that no such step has seen."""
        response = self._driver.send(request)
        ids = response.get("ok", [])
        assert len(ids) == count and all(isinstance(each, str) for each in ids), response
        assert len(set(ids) - self._seen) == count, f"an ID was issued twice: {ids}"
        self._seen.update(ids)

    def timestamps(self, requests: list[Json]) -> None:
        """Calls the driver for IDs, which must increase, and carry about the present time."""
        begun_ms = time.time() * 1000
        responses = [self._driver.send(request) for request in requests]
        assert all("ok" in each for each in responses), responses
        values = [int(id) for each in responses for id in each["ok"]]
        assert values == sorted(set(values)), f"these don't increase: {values}"
        for value in values[0], values[-1]:
            self.send({"op": "time_of", "id": str(value)}, {"ok": value >> 18})
            assert begun_ms - CLOCK_SLACK_MS < value >> 18 < time.time() * 1000 + CLOCK_SLACK_MS


class Scenario(OfflineScenario):
    """Runs against a cluster, and adds the steps that need one."""

    def __init__(self, cluster: Cluster, network: Network, driver: Driver) -> None:
        super().__init__(driver)
        self._cluster = cluster
        self._network = network
        self._signing_key = secrets.token_bytes(32)
        self._variables |= {
            "url": network.urls[0],
            "dead_url": network.dead_url,
            "tls_url": network.tls_url,
            "ca_file": str(cluster.directory / "ca.pem"),
            "key": cluster.root_key,
            "receiver": network.receiver_url,
            "secret": "whsec_" + base64.b64encode(self._signing_key).decode(),
        }

    def run(self, scenario: Json) -> None:
        path = f"/v1/namespaces/{self._name}"
        self.http(f"PUT {path}", {"kind": "sequence", "mode": "gapless"})
        self.http(f"PUT {path}-range", {"kind": "sequence"})
        for name, rule in self._expand(scenario.get("namespaces", {})).items():
            self.http(f"PUT /v1/namespaces/{name}", rule)
        destination = f"/v1/destinations/{self._name}"
        if "destination" in scenario:
            allowed = self._expand({"url": "$receiver", **scenario["destination"]})
            self.http(f"PUT {destination}", allowed)
        self.connect({})
        self.repeat([1, 1], scenario["steps"])
        if "destination" in scenario:
            self.http(f"DELETE {destination}")
        self.faults([])
        report = self._cluster.call("GET", f"{path}/gaps")
        check(report, {"unexplained": "0", "explained": report["cancelled"]})
        used = int(report["issued"]) + int(report["cancelled"])
        assert used == scenario.get("numbers", 0), f"{used} numbers were used"

    def unsupported(self, feature: str, send: Json, expect: Json) -> None:
        self.send(send, expect)

    def connect(self, settings: Json) -> None:
        """Replaces the client."""
        defaults: Json = {"urls": self._network.urls, "deadline_ms": 60_000}
        if "tokens" not in settings:
            defaults["api_key"] = self._cluster.root_key
        self.send({"op": "connect", **defaults, **settings}, {"ok": None})

    def crash(self, settings: Json) -> None:
        """Kills the application, and starts it again."""
        self._driver.close()
        self.connect(settings)

    def freeze(self, seconds: float) -> None:
        """Stops the application for at least this long, until it is called again."""
        self._driver.freeze(seconds)

    def http(self, line: str, body: object = None, expect: Json | None = None) -> None:
        """Calls the cluster directly."""
        method, path = line.split()
        check(self._cluster.call(method, path, body), expect or {})

    def faults(self, faults: list[Json]) -> None:
        """Replaces the faults. The old ones must have occurred as many `times` as they say."""
        unused = [fault for fault in self._network.faults if fault.times]
        assert not unused, f"these faults didn't occur: {unused}"
        self._network.faults = [Fault(**{**each, "do": Action(each["do"])}) for each in faults]

    def deliver_held(self, status: int) -> None:
        """Forwards the held requests, which must all get this status."""
        check({deliver().status for deliver in self._network.held}, {status})

    def requests(self, pattern: str, count: list[int]) -> None:
        """Bounds the number of the client's requests that match."""
        found = sum(1 for line in self._network.log if re.search(pattern, line))
        assert count[0] <= found <= count[1], f"{found} requests match"

    def route(self, expected: str) -> None:
        """Checks where all requests went. Nodes are named a, b and c in the order of first use."""
        used = list(dict.fromkeys(self._network.ports))
        check("".join("abc"[used.index(port)] for port in self._network.ports), expected)

    def at_leader(self, count: int) -> None:
        """Expects that the last requests went to the leader."""
        check(self._network.ports[-count:], [self._cluster.ports[self._cluster.leader()]] * count)

    def nodes_running(self, count: int) -> None:
        """Confirms that a kill took place."""
        check(self._cluster.running(), count)

    def webhook(self, body: str) -> None:
        """Expects that the cluster has sent this webhook, and keeps its `$headers`."""
        found = [each for each in self._network.webhooks if each.body.decode() == body]
        assert found, f"the receiver got {self._network.webhooks}"
        self._variables["headers"] = found[0].headers

    def sign(self, body: str, age_s: int) -> None:
        """Sets `$headers` as during a rotation: only the second signature is by `$secret`."""
        timestamp = str(int(time.time()) - age_s)
        signed = f"cp_1.{timestamp}.{body}".encode()
        macs = [hmac.digest(key, signed, "sha256") for key in (b"other", self._signing_key)]
        self._variables["headers"] = {
            "webhook-id": "cp_1",
            "webhook-timestamp": timestamp,
            "webhook-signature": " ".join("v1," + base64.b64encode(mac).decode() for mac in macs),
        }
