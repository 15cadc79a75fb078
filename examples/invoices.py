#!/usr/bin/env python3
"""Gives each paid order one invoice number, despite failures. Just run it again after a crash.

usage: invoices.py BOOKS < ORDERS     (one order id a line; TIDEMARK_ENDPOINTS names other nodes)

Exits with 1 if an order is left for the next run, or if the cluster refuses to go on.
"""
import http.client
import json
import os
import sys
import time
import urllib.error
import urllib.request

NODES = os.environ.get("TIDEMARK_ENDPOINTS", "http://127.0.0.1:8080,http://127.0.0.1:8081").split(",")
KEY = os.environ.get("TIDEMARK_API_KEY", "")


class TransactionEnded(Exception):
    """The transaction was voided or has expired."""


def send(node, method, path, body):
    """Returns the response's status, headers and body."""
    request = urllib.request.Request(node + path, None if body is None else json.dumps(body).encode(), method=method)
    if KEY:
        request.add_header("Authorization", "Bearer " + KEY)
    try:
        response = urllib.request.urlopen(request, timeout=10)
    except urllib.error.HTTPError as error:
        response = error
    with response:
        return response.status, response.headers, response.read().decode()


def call(method, path, body=None):
    """Tries each node until one responds. Every request here is safe to repeat."""
    while True:
        pause = 0.2
        for node in NODES:
            try:
                status, headers, text = send(node, method, path, body)
            except (OSError, http.client.HTTPException):
                continue  # No response, so the outcome is unknown. A retry gives the same result.
            if status < 300:
                return json.loads(text)
            # A proxy's errors have only a status.
            problem = json.loads(text) if headers.get_content_type() == "application/problem+json" else {}
            if problem.get("code") == "transaction_ended":
                raise TransactionEnded(problem["detail"])
            # These statuses may mean an unknown outcome, which a repeated request resolves.
            if status not in (502, 503, 504) and not problem.get("retryable", status == 429):
                sys.exit(f"stopped at {method} {path}: {status} {problem.get('detail', text)}")
            if headers.get("Retry-After", "").isdigit():
                pause = max(pause, int(headers["Retry-After"]))
            if status == 429:
                break  # Wait for the quota instead of trying the next node.
        print(f"retrying {method} {path} in {pause} s", file=sys.stderr)
        time.sleep(pause)


def charge(order):
    """A stand-in for your payment provider, which also identifies the order by its id."""
    print("charging", order, flush=True)
    return not order.endswith("-declined")


def settle(order):
    """Returns the order's invoice number, "-" if it gets none, or None if that isn't decided yet."""
    path = "/v1/transactions/" + order
    try:
        transaction = call("PUT", path, {"reserve": [{"namespace": "invoices"}], "ttl": "1d"})
    except TransactionEnded:
        transaction = call("GET", path)
    # An earlier run or another program may have ended the transaction. Charge only while it is open.
    if transaction["state"] == "open":
        # If we stall until it expires and another worker opens it again, our commit or void is refused.
        ours = {"attempt": transaction.get("attempt")}
        try:
            if charge(order):
                transaction = call("POST", path + "/commit", ours)
            else:
                transaction = call("POST", path + "/void", {**ours, "reason": "the card was declined"})
        except TransactionEnded as ended:
            print(f"{order} ended while it was being charged; check its payment: {ended}", file=sys.stderr)
            return None
    if transaction["state"] in ("committed", "cancelled"):
        return transaction["reserved"][0]["ids"][0]
    if transaction["state"] == "voided":
        return "-"
    print(f"{order} is left for the next run: its state is {transaction['state']}", file=sys.stderr)
    return None


def main(books):
    done = set()
    if os.path.exists(books):
        with open(books, encoding="utf-8") as lines:
            done = {line.split("\t")[0] for line in lines}
    exit_code = 0
    for order in sys.stdin.read().split():
        if order in done:
            continue
        invoice = settle(order)
        if invoice is None:
            exit_code = 1
            continue
        with open(books, "a", encoding="utf-8") as lines:
            lines.write(f"{order}\t{invoice}\n")
        done.add(order)
    return exit_code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
