"""State that a forked child must not share with its parent."""

import os
from collections.abc import Callable
from typing import Generic, TypeVar

T = TypeVar("T")

_forks = 0


def _count_fork() -> None:
    global _forks
    _forks += 1


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_count_fork)


def current_process() -> tuple[int, int]:
    # Neither is enough: PIDs are reused, and servers that fork in C can skip Python's hooks.
    return os.getpid(), _forks


class PerProcess(Generic[T]):
    """A value that each process creates for itself.

    It uses no lock, because a child would inherit one that another thread holds.
    """

    def __init__(self, create: Callable[[], T]) -> None:
        self._create = create
        self._values: dict[tuple[int, int], T] = {}

    def get(self) -> T:
        process = current_process()
        if process not in self._values:
            self._values.setdefault(process, self._create())
        return self._values[process]
