#!/usr/bin/env python3
"""An order service dies in the middle of an order. The cluster undoes what it did; then the order is taken again.

Starts three nodes of Tidemark, a payment and a stock service, and an order service that is killed.

usage: undone_order.py [PORT]     (the first of five for HTTP; the nodes take three more, from PORT + 100 on)
       undone_order.py URL...     (uses the nodes of a running demo instead, and replaces its root key)
"""
import base64
import hashlib
import hmac
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from http.server import BaseHTTPRequestHandler, HTTPServer

TIDEMARK = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "tidemark")
SECONDS_MAX = 300
ORDER = "order-8812"


def say(who, what):
    print(f"{time.time() - float(os.environ['BEGUN']):5.1f} s  {who:8} {what}", flush=True)


def call(method, url, body=None, key=""):
    request = urllib.request.Request(url, json.dumps(body or {}).encode(), method=method)
    if key:
        request.add_header("Authorization", "Bearer " + key)
    with urllib.request.urlopen(request, timeout=10) as response:
        return json.loads(response.read() or "{}")


class Service(BaseHTTPRequestHandler):
    """Executes and compensates order steps. A real service keeps both sets of keys in its database."""

    name, secret = "", ""
    done, undone = set(), set()

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        call = json.loads(body)
        self.send_response(
            self.undo(call["order"], body) if self.path == "/undo" else self.do(call["order"], call["step"]))
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do(self, order, key):
        if key in self.undone:
            return 409  # The request is late: this attempt was already aborted.
        if key not in self.done:
            self.done.add(key)
            say(self.name, f"does its part of {order}")
        return 200

    def undo(self, order, body):
        if not self.is_signed(body):
            return 401
        key = self.headers["webhook-id"]  # The Idempotency-Key is the same, but not signed.
        if key in self.undone:
            say(self.name, f"is called again, but has already undone its part of {order}")
        elif key in self.done:
            say(self.name, f"undoes its part of {order}")
        else:
            say(self.name, f"has nothing to undo, and will refuse this step of {order} if it still comes")
        self.undone.add(key)
        return 204

    def is_signed(self, body):
        """See standardwebhooks.com, which has libraries for this. They check the time as well."""
        signed = f"{self.headers['webhook-id']}.{self.headers['webhook-timestamp']}.".encode() + body
        key = base64.b64decode(self.secret.removeprefix("whsec_"))
        mac = "v1," + base64.b64encode(hmac.digest(key, signed, hashlib.sha256)).decode()
        return any(hmac.compare_digest(mac, each) for each in self.headers["webhook-signature"].split())

    def log_message(self, *args):
        pass


def take_order(cluster, payment, stock, fate):
    """Registers each step's compensation before executing the step."""
    transaction = f"{cluster}/v1/transactions/{ORDER}"
    dies = fate == "dies"
    opened = call("PUT", transaction, {"reserve": [{"namespace": "order-invoices"}], "ttl": "3s" if dies else "5m"})
    ours = {"attempt": opened["attempt"]}  # Refused once another worker has opened it again.
    say("order", f"opens {ORDER}")
    for service in (payment, stock):
        undo = call("POST", transaction + "/compensations", {**ours, "url": service + "/undo", "body": {"order": ORDER}})
        if dies and service == stock:
            say("order", "says how to undo the stock, and is killed before it takes any")
            os.kill(os.getpid(), signal.SIGKILL)
        # The key of the call that compensates the step. A retried order gets new keys.
        call("POST", service + "/do", {"order": ORDER, "step": undo["id"]})
    invoice = call("POST", transaction + "/commit", ours)["reserved"][0]["ids"][0]
    say("order", f"commits {ORDER}, which has invoice {invoice}")


def wait_for(what, started, processes):
    while time.time() < started + SECONDS_MAX and all(each.poll() is None for each in processes):
        try:
            if what():
                return
        except OSError:
            pass  # Not there yet.
        time.sleep(0.2)
    sys.exit("undone_order.py: gave up waiting")


def main(port=18280, running=()):
    nodes = running or [f"http://localhost:{port + i}" for i in range(3)]
    payment, stock = (f"http://localhost:{port + i}" for i in (3, 4))
    started = time.time()
    processes = []
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as work:
        try:
            if not running:
                processes.append(subprocess.Popen(
                    [TIDEMARK, "demo", f"--http-port={port}", f"--raft-port={port + 100}", f"--data-dir={work}/nodes"],
                    stdout=subprocess.DEVNULL))
            for node in nodes:
                wait_for(lambda: urllib.request.urlopen(node + "/health/readiness", timeout=2), started, processes)
            root = subprocess.run(
                [TIDEMARK, "access", "reset", "--yes", "--endpoints", nodes[0]],
                check=True, capture_output=True, text=True).stdout.strip()
            call("PUT", nodes[0] + "/v1/namespaces/order-invoices", {"kind": "sequence"})
            os.environ["BEGUN"] = str(time.time())
            for name, url in (("payment", payment), ("stock", stock)):
                secret = call("PUT", f"{nodes[0]}/v1/destinations/{name}", {"url": url + "/undo"}, root)["secret"]
                processes.append(subprocess.Popen(
                    [sys.executable, __file__, name, url.rpartition(":")[2]], env=os.environ | {"SECRET": secret}))
            for url in (payment, stock):
                wait_for(lambda: is_open(url), started, processes)
            order = [sys.executable, __file__, "order", nodes[0], payment, stock]
            subprocess.run([*order, "dies"], check=False)
            say("", "(the transaction expires, and only the cluster notices)")
            undone = f"{nodes[-1]}/v1/compensations?state=done&transaction={ORDER}"
            wait_for(lambda: len(json.load(urllib.request.urlopen(undone, timeout=10))["compensations"]) == 2,
                     started, processes)
            say("", f"(everything that was done for {ORDER} is undone, so it can be taken again)")
            subprocess.run([*order, "lives"], check=True)
        finally:
            for process in reversed(processes):
                process.terminate()
                process.wait()


def is_open(url):
    try:
        return urllib.request.urlopen(url, timeout=2)
    except urllib.error.HTTPError:
        return True  # The server is up, even if it rejects GET.


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["order", *arguments]:
            take_order(*arguments)
        case [url, *_] as urls if "://" in url:
            main(running=urls)
        case [name, port]:
            Service.name, Service.secret = name, os.environ["SECRET"]
            HTTPServer(("localhost", int(port)), Service).serve_forever()
        case [port, *_]:
            main(int(port))
        case _:
            main()
