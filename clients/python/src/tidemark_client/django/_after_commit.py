"""Numbers rows that are already committed, so that a rollback can't lose a number."""

import functools
from typing import Any

from django import db
from django.db import models, transaction

from .._errors import TidemarkError
from ._field import NumberField, log

# Not Exception, which would include the time limits that task queues raise from signal handlers.
ROW_ERRORS = (TidemarkError, db.Error, ValueError)


def pending(field: NumberField, using: str) -> "models.QuerySet[Any]":
    """Returns the rows that should have a number, and have none."""
    empty = models.Q(**{field.name: None}) | models.Q(**{field.name: ""})
    return field.model._base_manager.using(using).filter(empty, field.when or models.Q())


def number_row(field: NumberField, pk: Any, using: str, *, wait: bool) -> str | None:
    """Numbers a row if it is pending, and returns its stored number.

    Without `wait`, it skips a row that another transaction has locked.
    """
    rows = field.model._base_manager.using(using).filter(pk=pk)
    skip = not wait and db.connections[using].features.has_select_for_update_skip_locked
    # A durable block refuses to run in a transaction, whose rows could still be rolled back.
    with transaction.atomic(using=using, durable=True):
        # The lock keeps the row from being changed or deleted during the request. The condition
        # needs its own query, because FOR UPDATE would lock its joins, or reject them.
        row = next(iter(rows.order_by().select_for_update(skip_locked=skip)), None)
        if row is None:
            return None
        number: str | None = getattr(row, field.attname)
        if not number and pending(field, using).filter(pk=pk).exists():
            number = field.request_number(row)
            rows.update(**{field.name: number})
        return number


def number_after_commit(instance: models.Model, raw: bool, using: str, **_: Any) -> None:
    for field in instance._meta.concrete_fields:
        if not isinstance(field, NumberField) or not field.after_commit:
            continue
        connection = db.connections[using]
        # Django has no hook for a manual commit. Such rows are left to the sweep, like fixtures.
        has_hook = connection.in_atomic_block or connection.get_autocommit()
        if has_hook and not raw and not vars(instance).get(field.attname):
            hook = functools.partial(_committed, field, instance, _key(field, instance), using)
            transaction.on_commit(hook, using)


def _committed(field: NumberField, instance: models.Model, pk: Any, using: str) -> None:
    try:
        number = number_row(field, pk, using, wait=True)
    except ROW_ERRORS as error:
        # An exception would make the caller repeat a checkout that is committed.
        log.warning("%s of row %s is left for tidemark_sweep: %s", field, pk, error)
        return
    # The instance may have been saved again as a copy.
    if _key(field, instance) == pk:
        setattr(instance, field.attname, number)


def _key(field: NumberField, instance: models.Model) -> Any:
    # A subclass can have another primary key than the table that holds the field.
    return getattr(instance, field.model._meta.pk.attname)
