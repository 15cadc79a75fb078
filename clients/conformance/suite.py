"""Runs the conformance scenarios with each client."""

import argparse
import random
import signal
import sys
import tempfile
import time
import traceback
from contextlib import closing
from pathlib import Path
from typing import Any

import yaml

from cluster import Cluster
from driver import COMMANDS, Driver
from proxy import Network, create_certificates
from scenario import Scenario


def passes(data: dict[str, Any], cluster: Cluster, driver: Driver, seed: int) -> bool:
    begun = time.monotonic()
    title = f"{driver.name}: {data['name']}"
    with closing(Network(cluster, random.Random(seed))) as network:
        try:
            Scenario(cluster, network, driver).run(data)
        except (AssertionError, OSError, ValueError):
            print(f"FAILED {title}", traceback.format_exc(limit=0), sep="\n")
            print("The last requests:", *network.log[-20:], sep="\n  ", flush=True)
            driver.close()  # It may be in the middle of a request.
            return False
    print(f"ok {title} ({time.monotonic() - begun:.1f} s)", flush=True)
    return True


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

    print(f"--seed {options.seed}", flush=True)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # So that the nodes are stopped.
    results = []
    with (
        tempfile.TemporaryDirectory() as work,
        closing(Cluster(Path(work), options.port)) as cluster,
    ):
        create_certificates(cluster.directory)
        for name in options.drivers:
            with closing(Driver(name)) as driver:
                for scenario in scenarios:
                    cluster.start_stopped_nodes()
                    results.append(passes(scenario, cluster, driver, options.seed))
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
