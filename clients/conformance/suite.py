"""Runs the conformance scenarios with each client."""

import argparse
import logging
import random
import signal
import sys
import tempfile
import time
import traceback
from contextlib import ExitStack, closing
from itertools import chain, product
from multiprocessing.pool import ThreadPool
from pathlib import Path

import yaml

from cluster import Cluster
from driver import COMMANDS, Driver
from proxy import Network, create_certificates
from scenario import Json, Scenario

log = logging.getLogger(__name__)


def passes(data: Json, cluster: Cluster, driver: Driver, seed: int) -> bool:
    begun = time.monotonic()
    title = f"{driver.name}: {data['name']}"
    with closing(Network(cluster, random.Random(seed))) as network:
        try:
            Scenario(cluster, network, driver).run(data)
        except (AssertionError, LookupError, OSError, TypeError, ValueError):
            requests = "\n  ".join(["The last requests:", *network.log[-20:]])
            log.error("FAILED %s\n%s%s", title, traceback.format_exc(limit=0), requests)
            driver.close()  # It may be in the middle of a request.
            return False
    log.info("ok %s (%.1f s)", title, time.monotonic() - begun)
    return True


def run(scenarios: list[Json], cluster: Cluster, drivers: list[Driver], seed: int) -> list[bool]:
    """Most scenarios only wait for deadlines, so the drivers run them side by side."""
    shared = [each for each in scenarios if not each.get("exclusive")]
    exclusive = [each for each in scenarios if each.get("exclusive")]

    def run_shared(driver: Driver) -> list[bool]:
        return [passes(scenario, cluster, driver, seed) for scenario in shared]

    cluster.start_stopped_nodes()
    with ThreadPool(len(drivers)) as pool:  # Unlike an executor, it doesn't delay Ctrl-C.
        results = list(chain(*pool.map(run_shared, drivers)))
    for scenario, driver in product(exclusive, drivers):
        cluster.start_stopped_nodes()
        results.append(passes(scenario, cluster, driver, seed))
    return results


def main() -> int:
    parser = argparse.ArgumentParser(prog="run", description=__doc__)
    parser.add_argument("drivers", nargs="*", default=list(COMMANDS), help=", ".join(COMMANDS))
    parser.add_argument("--match", default="", help="only scenarios with this in their name")
    parser.add_argument("--port", type=int, default=18580, help="the first of the nodes' six ports")
    parser.add_argument("--seed", type=int, default=random.randrange(2**32))
    options = parser.parse_args()
    if unknown := set(options.drivers) - set(COMMANDS):
        parser.error(f"no such driver: {', '.join(unknown)}")
    scenarios = [
        scenario
        for file in sorted(Path(__file__).parent.glob("scenarios/*.yaml"))
        for scenario in yaml.safe_load(file.read_bytes())
        if options.match in scenario["name"]
    ]
    if not scenarios:
        parser.error(f"no scenario has '{options.match}' in its name")

    logging.basicConfig(stream=sys.stdout, level=logging.INFO, format="%(message)s")
    log.info("--seed %d", options.seed)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that the nodes are stopped.
    with tempfile.TemporaryDirectory() as work, ExitStack() as processes:
        cluster = processes.enter_context(closing(Cluster(Path(work), options.port)))
        create_certificates(cluster.directory)
        drivers = [processes.enter_context(closing(Driver(name))) for name in options.drivers]
        for driver in drivers:
            driver.start(f"http://127.0.0.1:{options.port}")
        results = run(scenarios, cluster, drivers, options.seed)
    log.info("%d passed, %d failed", results.count(True), results.count(False))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
