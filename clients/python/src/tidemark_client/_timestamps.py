"""Reads IDs of the kind `timestamp`."""

import datetime as dt
import re

COUNTER_BITS = 18  # Below the Unix time in milliseconds.
_EPOCH = dt.datetime(1970, 1, 1, tzinfo=dt.timezone.utc)


def time_of(id: str) -> dt.datetime:
    """Returns the time that an ID of the kind `timestamp` carries, in UTC."""
    if not re.fullmatch(r"[0-9]{1,19}", id) or int(id) >= 2**63:
        raise ValueError(f"{id!r} is not an ID of the kind timestamp")
    return _EPOCH + dt.timedelta(milliseconds=int(id) >> COUNTER_BITS)
