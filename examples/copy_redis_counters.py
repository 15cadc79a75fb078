#!/usr/bin/env python3
"""Copies the counters whose keys match a pattern from Redis to Tidemark. Needs redis-py.

usage: copy_redis_counters.py REDIS_URL TIDEMARK_URL PATTERN

A URL is redis://[:PASSWORD@]HOST:PORT[/DB], or rediss://... for TLS. Redis is only read, and no
counter in Tidemark is lowered, so it is safe to repeat. Each field of a hash is a counter.
Exits with 1 if a counter wasn't copied, or none matched.
"""

import collections
import contextlib
import itertools
import re
import sys
from collections.abc import Iterator

import redis

BATCH = 500
# A field has up to 255 characters, and a command up to 64 KiB.
FIELD_BYTES_MAX = 3 * 255
FIELDS = 64
# What Redis itself can increment, without the negative numbers.
COUNTER = re.compile(rb"0|[1-9][0-9]*")

# A key, or a hash and its field.
Name = tuple[bytes, ...]
# A counter, what became of it, and the reason if it failed.
Outcome = tuple[Name, str, object]


def pipelined(server: redis.Redis, commands: list[tuple[object, ...]]) -> list[object]:
    """Returns the response to each command, or its error."""
    pipeline = server.pipeline(transaction=False)
    for command in commands:
        pipeline.execute_command(*command)
    return list(pipeline.execute(raise_on_error=False))


def copy_keys(source: redis.Redis, target: redis.Redis, keys: list[bytes]) -> Iterator[Outcome]:
    values: dict[Name, object] = {}
    types = pipelined(source, [("TYPE", key) for key in keys])
    contents = pipelined(source, [("GET", key) for key in keys])
    for key, kind, content in zip(keys, types, contents, strict=True):
        if kind != b"hash":
            values[key,] = content
            continue
        fields = source.hscan_iter(key, count=BATCH)
        while batch := {(key, field): value for field, value in itertools.islice(fields, FIELDS)}:
            yield from copy(target, batch)
    yield from copy(target, values)


def copy(target: redis.Redis, values: dict[Name, object]) -> Iterator[Outcome]:
    """Copies keys, or fields of one hash."""
    counters = {}
    for name, value in values.items():
        if not (isinstance(value, bytes) and COUNTER.fullmatch(value)):
            reason = "it is gone" if value is None else "its value is no integer from 0 up"
            yield name, "failed", reason
        elif len(name) == 2 and len(name[1]) > FIELD_BYTES_MAX:
            yield name, "failed", "its name is too long"
        else:
            counters[name] = int(value)
    if not counters:
        return

    key, *field = next(iter(counters))
    if field:
        # HSET changes all fields or none, so after a refusal each is sent on its own.
        with contextlib.suppress(redis.ResponseError):
            target.hset(key, mapping={name[1]: last for name, last in counters.items()})
            yield from ((name, "copied", None) for name in counters)
            return
    yield from copy_each(target, counters, *(("HSET", "HGET") if field else ("SET", "GET")))


def copy_each(
    target: redis.Redis, counters: dict[Name, int], write: str, read: str
) -> Iterator[Outcome]:
    refused = {}
    responses = pipelined(target, [(write, *name, last) for name, last in counters.items()])
    for name, response in zip(counters, responses, strict=True):
        if isinstance(response, Exception):
            refused[name] = response
        else:
            yield name, "copied", None

    # Tidemark refuses a lower value, and a raise that it has already made.
    lasts = pipelined(target, [(read, *name) for name in refused])
    for name, last in zip(refused, lasts, strict=True):
        if isinstance(last, bytes) and int(last) >= counters[name]:
            yield name, "copied" if int(last) == counters[name] else "ahead", None
        else:
            yield name, "failed", refused[name]


def main(source_url: str, target_url: str, pattern: str) -> int:
    source, target = (
        redis.Redis.from_url(url, socket_timeout=60) for url in (source_url, target_url)
    )
    keys = iter(dict.fromkeys(source.scan_iter(pattern, count=BATCH)))  # SCAN can repeat a key.
    counts: collections.Counter[str] = collections.Counter()
    while batch := list(itertools.islice(keys, BATCH)):
        for name, outcome, reason in copy_keys(source, target, batch):
            counts[outcome] += 1
            if reason:
                print(f"not copied: {b' '.join(name).decode(errors='backslashreplace')}: {reason}")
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
