"""Looks for the leader, which serves a durable request without forwarding it."""

import math
import time

# A wrong guess is skipped for this multiple of its duration, so that timeouts stay rare.
_SKIP_FACTOR = 1000
_SKIP_SECONDS_MIN = 60.0
_SKIP_SECONDS_MAX = 3600.0


class LeaderGuess:
    """Needs no lock: a race between threads costs at most a wrong guess."""

    def __init__(self, urls: list[str]) -> None:
        self.url: str | None = None
        self._urls = urls
        self._skip_until = dict.fromkeys(urls, -math.inf)

    def observe(self, url: str, leads: str | None, start: float) -> None:
        """Records an attempt. `leads` is the header's value; None if absent or on a failure."""
        if leads == "true":
            return
        now = time.monotonic()
        skip = min(max(_SKIP_FACTOR * (now - start), _SKIP_SECONDS_MIN), _SKIP_SECONDS_MAX)
        self._skip_until[url] = max(self._skip_until[url], now + skip)
        if self.url in (None, url):
            self.url = self._after(url, now) if leads == "false" else None

    def _after(self, url: str, now: float) -> str | None:
        index = self._urls.index(url)
        others = self._urls[index + 1 :] + self._urls[:index]
        return next((other for other in others if self._skip_until[other] <= now), None)
