"""Runs the conformance scenarios with each client."""

import argparse
import logging
import random
import re
import signal
import sys
import tempfile
import time
import traceback
from collections.abc import Iterator
from contextlib import ExitStack, closing
from itertools import chain, product
from multiprocessing.pool import ThreadPool
from pathlib import Path

import yaml

from cluster import TIDEMARK, Cluster
from driver import COMMANDS, Driver
from proxy import Network, create_certificates
from scenario import NEEDS, Json, OfflineScenario, Scenario

log = logging.getLogger(__name__)


def applies(scenario: Json, driver: Driver) -> bool:
    return driver.name not in scenario.get("except", ())


def passes(data: Json, scenario: OfflineScenario, driver: Driver, label: str) -> bool:
    begun = time.monotonic()
    title = f"{label}: {data['name']}"
    try:
        scenario.run(data)
    except (AssertionError, LookupError, OSError, TypeError, ValueError):
        log.error("FAILED %s\n%s", title, traceback.format_exc(limit=0).rstrip())
        driver.close()  # It may be in the middle of a request.
        return False
    log.info("ok %s (%.1f s)", title, time.monotonic() - begun)
    return True


def passes_online(data: Json, cluster: Cluster, driver: Driver, seed: int) -> bool:
    with closing(Network(cluster, random.Random(seed))) as network:
        passed = passes(data, Scenario(cluster, network, driver), driver, driver.name)
        if not passed:
            log.error("The last requests of %s:\n  %s", driver.name, "\n  ".join(network.log[-20:]))
        return passed


def run_offline(scenarios: list[Json], drivers: list[Driver]) -> list[bool]:
    def run_fake(driver: Driver) -> list[bool]:
        return [
            passes(scenario, OfflineScenario(driver), driver, f"{driver.name} (fake)")
            for scenario in scenarios
            if "needs" not in scenario and applies(scenario, driver)
        ]

    with ThreadPool(len(drivers)) as pool:
        return list(chain(*pool.map(run_fake, drivers)))


def supported(scenarios: list[Json], level: int) -> Iterator[Json]:
    for scenario in scenarios:
        if scenario.get("level", level) <= level:
            yield scenario
        else:
            log.info("skipped at feature level %d: %s", level, scenario["name"])


def run(scenarios: list[Json], cluster: Cluster, drivers: list[Driver], seed: int) -> list[bool]:
    """Most scenarios only wait for deadlines, so the drivers run them side by side."""
    cluster.start_stopped_nodes()
    scenarios = list(supported(scenarios, cluster.supported_level()))
    shared = [each for each in scenarios if not each.get("exclusive")]
    exclusive = [each for each in scenarios if each.get("exclusive")]

    def run_shared(driver: Driver) -> list[bool]:
        return [
            passes_online(scenario, cluster, driver, seed)
            for scenario in shared
            if applies(scenario, driver)
        ]

    with ThreadPool(len(drivers)) as pool:  # Unlike an executor, it doesn't delay Ctrl-C.
        results = list(chain(*pool.map(run_shared, drivers)))
    for scenario, driver in product(exclusive, drivers):
        if applies(scenario, driver):
            cluster.start_stopped_nodes()
            results.append(passes_online(scenario, cluster, driver, seed))
    return results


def main() -> int:
    parser = argparse.ArgumentParser(prog="run", description=__doc__)
    parser.add_argument("drivers", nargs="*", default=list(COMMANDS), help=", ".join(COMMANDS))
    parser.add_argument("--match", default="", help="a regular expression for the scenarios' names")
    parser.add_argument("--port", type=int, default=18580, help="the first of the nodes' six ports")
    parser.add_argument("--seed", type=int, default=random.randrange(2**32))
    target = parser.add_mutually_exclusive_group()
    target.add_argument("--fake", action="store_true", help="only the in-memory fakes; no cluster")
    target.add_argument("--server", type=Path, default=TIDEMARK, help="another build's launcher")
    options = parser.parse_args()
    if unknown := set(options.drivers) - set(COMMANDS):
        parser.error(f"no such driver: {', '.join(unknown)}")
    scenarios = [
        scenario
        for file in sorted(Path(__file__).parent.glob("scenarios/*.yaml"))
        for scenario in yaml.safe_load(file.read_bytes())
        if re.search(options.match, scenario["name"]) and not (options.fake and "needs" in scenario)
    ]
    if not scenarios:
        parser.error(f"no scenario's name matches '{options.match}'")
    if unknown := {each["needs"] for each in scenarios if "needs" in each} - NEEDS:
        parser.error(f"a scenario needs {', '.join(unknown)}, which is not among NEEDS")

    logging.basicConfig(stream=sys.stdout, level=logging.INFO, format="%(message)s")
    log.info("--seed %d", options.seed)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that the nodes are stopped.
    with tempfile.TemporaryDirectory() as work, ExitStack() as processes:
        drivers = [processes.enter_context(closing(Driver(name))) for name in options.drivers]
        for driver in drivers:
            driver.start(f"http://127.0.0.1:{options.port}")
        results = run_offline(scenarios, drivers)
        if not options.fake:
            cluster = Cluster(Path(work), options.port, options.server.absolute())
            processes.callback(cluster.close)
            create_certificates(cluster.directory)
            results += run(scenarios, cluster, drivers, options.seed)
    log.info("%d passed, %d failed", results.count(True), results.count(False))
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
