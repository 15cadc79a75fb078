"""The age of something that must not be used for too long."""

import time


class Stopwatch:
    """Starts when it is created."""

    def __init__(self) -> None:
        self._monotonic = time.monotonic()
        self._wall = time.time()

    def seconds(self) -> float:
        # The monotonic clock stops while the machine sleeps, and the wall clock can be set back.
        return max(time.monotonic() - self._monotonic, time.time() - self._wall)
