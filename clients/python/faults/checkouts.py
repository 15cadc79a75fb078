"""Runs the example shop's checkouts under faults, then compares its table with the register."""

import argparse
import csv
import multiprocessing
import os
import random
import signal
import subprocess
import time
from collections import Counter
from contextlib import closing, suppress
from pathlib import Path

import django
from cluster import ENVIRONMENT, TIDEMARK, Cluster
from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import connection
from django.utils import timezone

from tidemark_client.django import get_client

django.setup()

from shop.models import Invoice, Order, check_out  # noqa: E402

CHECKOUTS = 1000
WORKERS = 4
ROLLBACK_CHANCE = 0.2
KILL_CHANCE = 0.015
RUN_SECONDS_MAX = 600
FAULT_LOG = Path("faults.log")
RULE = {"kind": "sequence", "mode": "gapless", "template": "INV-{seq:6}"}


class Declined(Exception):
    pass


def record(fault):
    with FAULT_LOG.open("a") as log:
        log.write(fault + "\n")


def maybe_die(point):
    if random.random() < KILL_CHANCE:
        record(f"kill -9 {point}")
        os.kill(os.getpid(), signal.SIGKILL)


def charge(order):
    maybe_die("before the commit")
    if random.random() < ROLLBACK_CHANCE:
        record("rollback")
        raise Declined


def die_while_numbering(execute, sql, *arguments):
    if "FOR UPDATE" in sql:
        maybe_die("before the request")
    elif sql.startswith("UPDATE"):
        maybe_die("before the number is stored")
    return execute(sql, *arguments)


def work(slot, seed):
    """Completes the slot's carts, continuing where a killed predecessor stopped."""
    random.seed(seed)
    with connection.cursor() as cursor:
        # The predecessor's last commit may still be running.
        cursor.execute("SELECT pg_advisory_lock(%s)", [slot])
    done = set(Order.objects.values_list("cart", flat=True))
    with connection.execute_wrapper(die_while_numbering):
        for cart in range(slot, CHECKOUTS, WORKERS):
            while cart not in done:
                with suppress(Declined):
                    check_out(cart, charge)
                    done.add(cart)


def start_worker(slot):
    connection.close()  # A child must not share it.
    context = multiprocessing.get_context("fork")
    worker = context.Process(target=work, args=(slot, random.random()), daemon=True)
    worker.start()
    return worker


def run_checkouts(cluster):
    workers = {slot: start_worker(slot) for slot in range(WORKERS)}
    end = time.monotonic() + RUN_SECONDS_MAX
    while workers:
        assert time.monotonic() < end, "the checkouts didn't finish"
        time.sleep(0.1)
        if cluster.running() == 3 and Order.objects.count() > CHECKOUTS / 3:
            cluster.kill_leader()
            record("kill -9 of the leader")
            with suppress(CommandError):  # It races with the workers and the election.
                call_command("tidemark_sweep")
        for slot, worker in list(workers.items()):
            if worker.exitcode == 0:
                del workers[slot]
            elif worker.exitcode is not None:
                assert worker.exitcode in (0, -signal.SIGKILL), "a worker failed"
                workers[slot] = start_worker(slot)
            elif random.random() < KILL_CHANCE:
                worker.kill()
                record("kill -9 at a random time")


def reconcile(cluster):
    with open("books.csv", "w", newline="") as file:
        books = csv.writer(file)
        books.writerow(["id", "ref", "date"])
        for row in Invoice.objects.all():
            books.writerow([row.number, f"invoice-{row.uuid}", timezone.localdate(row.issued_at)])
    environment = {
        **ENVIRONMENT,
        "TIDEMARK_ENDPOINTS": f"http://127.0.0.1:{cluster.ports[cluster.leader()]}",
        "TIDEMARK_API_KEY": cluster.root_key,
    }
    command = [TIDEMARK, "documents", "reconcile", "billing", "books.csv"]
    subprocess.run(command, env=environment, check=True, timeout=120)


def sweep_and_verify(cluster):
    stored = Invoice.objects.exclude(number=None).count()
    issued = len(list(get_client().documents("billing")))
    print(f"before the sweep: {stored} numbers in the table, {issued} in the register")
    assert cluster.running() == 2, "the leader wasn't killed"
    assert stored < issued < CHECKOUTS, "the kills missed one of the steps"
    call_command("tidemark_sweep")
    numbers = list(Invoice.objects.order_by("number").values_list("number", flat=True))
    assert numbers == [f"INV-{n + 1:06}" for n in range(CHECKOUTS)], "the table has a hole"
    print(f"the table has {numbers[0]} to {numbers[-1]}, without a hole", flush=True)
    reconcile(cluster)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=23700, help="the first of six")
    parser.add_argument("--seed", type=int, default=random.randrange(2**32))
    options = parser.parse_args()
    print(f"seed {options.seed}")
    random.seed(options.seed)
    call_command("migrate", run_syncdb=True, verbosity=0)
    with closing(Cluster(Path.cwd(), options.port)) as cluster:
        cluster.start_stopped_nodes()
        cluster.call("PUT", "/v1/namespaces/billing", {**RULE, "zone": settings.TIME_ZONE})
        urls = [f"http://127.0.0.1:{port}" for port in cluster.ports.values()]
        settings.TIDEMARK = {"urls": urls, "api_key": cluster.root_key}
        run_checkouts(cluster)
        for fault, count in sorted(Counter(FAULT_LOG.read_text().splitlines()).items()):
            print(f"{count:5} {fault}")
        sweep_and_verify(cluster)


if __name__ == "__main__":
    main()
