"""State that belongs to one event loop, such as connections and tasks."""

import asyncio
from collections.abc import Callable
from typing import Generic, TypeVar

from ._forks import PerProcess

T = TypeVar("T")

# An application may abandon its loops without closing them, and a value keeps its loop alive.
_LOOPS_MAX = 64


class PerLoop(Generic[T]):
    """A value that each event loop creates for itself. Those of closed loops are dropped."""

    def __init__(self, create: Callable[[], T]) -> None:
        self._create = create
        self._values: PerProcess[dict[asyncio.AbstractEventLoop, T]] = PerProcess(dict)

    def get(self) -> T:
        values, loop = self._values.get(), asyncio.get_running_loop()
        if loop not in values:
            for other in list(values):
                if other.is_closed() or (len(values) >= _LOOPS_MAX and not other.is_running()):
                    values.pop(other, None)
            values[loop] = self._create()
        return values[loop]
