"""Tells an interruption from a failure, although a signal handler can raise any exception."""

import inspect
import traceback
from collections.abc import Iterator
from itertools import pairwise


def causes(error: BaseException) -> Iterator[BaseException]:
    """The error and all that it wraps: as its cause, as an argument, or as a group."""
    seen: set[int] = set()
    pending: list[object] = [error]
    while pending:
        item = pending.pop()
        if isinstance(item, BaseException) and id(item) not in seen:
            seen.add(id(item))
            yield item
            pending += [item.__cause__, *item.args]
            if isinstance(members := getattr(item, "exceptions", None), tuple):
                pending += members


def is_interruption(error: BaseException) -> bool:
    """Whether this is Ctrl-C, an exit, a cancellation, or raised by a signal handler."""
    return not isinstance(error, Exception) or _from_signal_handler(error)


def reraise_signal(error: Exception) -> None:
    """Call this before handling an error: it may be, or wrap, a task queue's time limit."""
    for cause in causes(error):
        if _from_signal_handler(cause):
            raise cause


def _from_signal_handler(error: BaseException) -> bool:
    # A handler gets the interrupted frame as an argument, and follows it in the traceback.
    for (caller, _), (frame, _) in pairwise(traceback.walk_tb(error.__traceback__)):
        names, rest, _, values = inspect.getargvalues(frame)
        arguments = [values.get(name) for name in names]
        if rest and isinstance(values.get(rest), tuple):
            arguments += values[rest]
        if any(argument is caller for argument in arguments):
            return True
    return False
