#!/usr/bin/env python3
"""Copies the counters whose keys match a pattern from Redis to Tidemark. Needs redis-py.

usage: copy_redis_counters.py REDIS_URL TIDEMARK_URL PATTERN

A URL is redis://[:PASSWORD@]HOST:PORT[/DB], or rediss://... for TLS. Redis is only read, and no
counter in Tidemark is lowered, so it is safe to repeat. Exits with 1 if a key wasn't copied, or
none matched.
"""

import collections
import itertools
import re
import sys
from collections.abc import Iterator

import redis

BATCH = 500
# What Redis itself can increment, without the negative numbers.
COUNTER = re.compile(rb"0|[1-9][0-9]*")


def pipelined(server: redis.Redis, commands: list[tuple[object, ...]]) -> list[object]:
    """Returns the response to each command, or its error."""
    pipeline = server.pipeline(transaction=False)
    for command in commands:
        pipeline.execute_command(*command)
    return list(pipeline.execute(raise_on_error=False))


def copy(
    source: redis.Redis, target: redis.Redis, keys: list[bytes]
) -> Iterator[tuple[bytes, str, object]]:
    """Yields each key with its outcome, and the reason if it failed."""
    values = {}
    for key, value in zip(keys, pipelined(source, [("GET", key) for key in keys]), strict=True):
        if isinstance(value, bytes) and COUNTER.fullmatch(value):
            values[key] = int(value)
        else:
            reason = "it is gone" if value is None else "its value is no integer from 0 up"
            yield key, "failed", reason

    refused = {}
    for key, response in zip(
        values, pipelined(target, [("SET", *pair) for pair in values.items()]), strict=True
    ):
        if isinstance(response, Exception):
            refused[key] = response
        else:
            yield key, "copied", None

    # SET refuses a lower value, and a raise that it has already made.
    for key, last in zip(
        refused, pipelined(target, [("GET", key) for key in refused]), strict=True
    ):
        if isinstance(last, bytes) and int(last) >= values[key]:
            yield key, "copied" if int(last) == values[key] else "ahead", None
        else:
            yield key, "failed", refused[key]


def main(source_url: str, target_url: str, pattern: str) -> int:
    source, target = (
        redis.Redis.from_url(url, socket_timeout=60) for url in (source_url, target_url)
    )
    keys = iter(dict.fromkeys(source.scan_iter(pattern, count=BATCH)))  # SCAN can repeat a key.
    counts: collections.Counter[str] = collections.Counter()
    while batch := list(itertools.islice(keys, BATCH)):
        for key, outcome, reason in copy(source, target, batch):
            counts[outcome] += 1
            if reason:
                print(f"not copied: {key.decode(errors='backslashreplace')}: {reason}")
    print(
        f"{counts['copied']} copied, {counts['ahead']} already higher, "
        f"{counts['failed']} not copied"
    )
    return 1 if counts["failed"] or not counts else 0


if __name__ == "__main__":
    if len(sys.argv) != 4:
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    try:
        sys.exit(main(*sys.argv[1:]))
    except (redis.RedisError, ValueError) as error:
        sys.exit(f"the copy is incomplete: {error}")
