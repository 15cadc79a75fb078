"""The exceptions, by what the caller may conclude."""

from ._enums import ErrorCode
from ._models import Transaction


class TidemarkError(Exception):
    """A call didn't return a result. The subclass says whether it may have taken effect.

    `status` is the HTTP status, and `retry_after` is in seconds. `idempotency_key` is the key that
    the call sent: pass it when you repeat the call.
    """

    def __init__(
        self,
        code: ErrorCode,
        detail: str,
        *,
        status: int | None = None,
        request_id: str | None = None,
        retry_after: float | None = None,
        idempotency_key: str | None = None,
    ) -> None:
        super().__init__(code, detail)
        self.code = code
        self.detail = detail
        self.status = status
        self.request_id = request_id
        self.retry_after = retry_after
        self.idempotency_key = idempotency_key

    def __str__(self) -> str:
        return f"{self.code}: {self.detail}"


class RefusedError(TidemarkError):
    """The call had no effect, and repeating it can't help."""


class UnavailableError(TidemarkError):
    """The call had no effect, and may succeed later."""


class OutcomeUnknownError(TidemarkError):
    """The call may have taken effect. Repeat it or look it up before you undo anything."""


class AlreadyCommitted(Exception):
    """The block was skipped, because an earlier run committed it. This is not a failure."""

    def __init__(self, transaction: Transaction) -> None:
        super().__init__(transaction)
        self.transaction = transaction

    def __str__(self) -> str:
        return f"transaction {self.transaction.id} is already committed"
