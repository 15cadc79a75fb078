#!/usr/bin/env python3
"""Gives each paid order one invoice number, despite failures. Just run it again after a crash.

usage: invoices.py BOOKS < ORDERS     (one order id a line; TIDEMARK_ENDPOINTS names other nodes)
"""
import json
import os
import sys
import time
import urllib.error
import urllib.request

NODES = os.environ.get("TIDEMARK_ENDPOINTS", "http://127.0.0.1:8080,http://127.0.0.1:8081").split(",")
KEY = os.environ.get("TIDEMARK_API_KEY", "")


def call(method, path, body):
    """Tries each node until one responds. Every request here is safe to retry."""
    while True:
        for node in NODES:
            request = urllib.request.Request(node + path, json.dumps(body).encode(), method=method)
            if KEY:
                request.add_header("Authorization", "Bearer " + KEY)
            try:
                with urllib.request.urlopen(request, timeout=10) as response:
                    return json.load(response)
            except urllib.error.HTTPError as refusal:
                if refusal.code < 500:
                    raise RuntimeError(refusal.read().decode()) from refusal
            except OSError:
                pass  # No response, so the outcome is unknown. A retry gives the same result.
        time.sleep(0.2)


def charge(order):
    """A stand-in for your payment provider, which also identifies the order by its id."""
    return not order.endswith("-declined")


def main(books):
    done = set()
    if os.path.exists(books):
        with open(books, encoding="utf-8") as lines:
            done = {line.split("\t")[0] for line in lines}
    for order in sys.stdin.read().split():
        if order in done:
            continue
        transaction = "/v1/transactions/" + order
        opened = call("PUT", transaction, {"reserve": [{"namespace": "invoices"}], "ttl": "1d"})
        # If we stall until it expires and another worker opens it again, our commit or void is refused.
        ours = {"attempt": opened["attempt"]} if "attempt" in opened else {}
        if charge(order):
            invoice = call("POST", transaction + "/commit", ours)["reserved"][0]["ids"][0]
        else:
            call("POST", transaction + "/void", {**ours, "reason": "the card was declined"})
            invoice = "-"
        with open(books, "a", encoding="utf-8") as lines:
            lines.write(f"{order}\t{invoice}\n")


if __name__ == "__main__":
    main(sys.argv[1])
