"""System checks for fields that would lose or share numbers.

An error stops every management command, so fields without `after_commit` get only warnings:
applications that run today must keep running.
"""

import uuid
from collections.abc import Iterator
from string import Formatter
from typing import Any

from django.apps import apps
from django.core import checks
from django.core.exceptions import FieldError, ImproperlyConfigured, ValidationError
from django.db import DEFAULT_DB_ALIAS, models

from ._after_commit import pending
from ._field import NumberField, number_fields


def check_models(app_configs: Any = None, **_: Any) -> list[checks.CheckMessage]:
    fields = number_fields(apps.get_models())
    return [
        message
        for field in fields
        if app_configs is None or field.model._meta.app_config in app_configs
        for message in check_field(field, fields)
    ]


def check_field(field: NumberField, others: list[NumberField]) -> Iterator[checks.CheckMessage]:
    try:
        sources = field.ref_fields()
    except ImproperlyConfigured:
        return  # NumberField.check reports it.
    if field.after_commit:
        yield from _check_after_commit(field)
    for source in sources:
        yield from _check_repeatable(field, source)
    if not any(source.default is uuid.uuid4 for source in sources):
        yield from _check_unshared(field, others)
    yield from _check_auto_increment(field, sources)
    if not _unique(field, sources):
        yield checks.Warning(
            f"two rows can have the same ref {field.ref!r}, and so the same number",
            hint="Build it from fields with a unique constraint, and put text between them.",
            obj=field,
            id="tidemark.W001",
        )


def _check_after_commit(field: NumberField) -> Iterator[checks.CheckMessage]:
    if not field.null:
        yield checks.Error("after_commit needs null=True", obj=field, id="tidemark.E002")
    try:
        pending(field, DEFAULT_DB_ALIAS)
    except (FieldError, ValidationError, TypeError, ValueError) as error:
        yield checks.Error(f"when is invalid: {error}", obj=field, id="tidemark.E003")
    if not apps.is_installed("tidemark_client.django"):
        yield checks.Warning(
            "without the command tidemark_sweep, a crash leaves rows unnumbered",
            hint='Add "tidemark_client.django" to INSTALLED_APPS, and schedule the command.',
            obj=field,
            id="tidemark.W005",
        )


def _check_repeatable(field: NumberField, source: Any) -> Iterator[checks.CheckMessage]:
    if getattr(source, "auto_now", False) or (not field.after_commit and _generated(source)):
        yield checks.Warning(
            f"a retry has another {source.name}, so it takes a second number",
            hint="Use after_commit=True, with a ref that never changes.",
            obj=field,
            id="tidemark.W002",
        )
    elif not field.after_commit and any(map(_generated, _targets(source))):
        yield checks.Warning(
            f"a rollback loses the number if the same transaction creates the {source.name}",
            hint="Use after_commit=True.",
            obj=field,
            id="tidemark.W003",
        )


def _check_auto_increment(field: NumberField, sources: list[Any]) -> Iterator[checks.CheckMessage]:
    keys = [key for source in sources for key in (source, *_targets(source))]
    counted = any(isinstance(key, models.AutoField) for key in keys)
    # A related row's UUID doesn't help: a restored database has the same one.
    random = any(isinstance(source, models.UUIDField) and source.unique for source in sources)
    if counted and not random:
        yield checks.Warning(
            f"the ref {field.ref!r} rests on an auto-increment key, which a second or a restored "
            "database repeats, so two rows can get the same number",
            hint="Build it from a unique UUIDField, with after_commit=True. Number all waiting "
            "rows before you change a ref.",
            obj=field,
            id="tidemark.W006",
        )


def _check_unshared(field: NumberField, others: list[NumberField]) -> Iterator[checks.CheckMessage]:
    for other in others:
        if (
            other.namespace == field.namespace
            and _shape(other.ref) == _shape(field.ref)
            and _column(other) != _column(field)
        ):
            yield checks.CheckMessage(
                checks.ERROR if field.after_commit else checks.WARNING,
                f"{other} has the same namespace and refs, so both can get the same number",
                hint='Give each ref its own prefix, such as "deposit-" and "invoice-".',
                obj=field,
                id="tidemark.E004" if field.after_commit else "tidemark.W004",
            )


def _generated(source: Any) -> bool:
    return (
        isinstance(source, models.AutoField)
        or getattr(source, "auto_now_add", False)
        or (source.has_default() and callable(source.default))
    )


def _targets(source: Any) -> Iterator[Any]:
    # A related model that doesn't exist remains a string, which Django's own checks report.
    if source.is_relation and not isinstance(source.related_model, str):
        yield source.target_field
        yield from _targets(source.target_field)


def _unique(field: NumberField, sources: list[Any]) -> bool:
    if "{}{}" in _shape(field.ref):
        return False
    meta = field.model._meta
    keys = [*meta.unique_together, *(key.fields for key in meta.total_unique_constraints)]
    keys.append([part.name for part in getattr(meta, "pk_fields", [meta.pk])])
    names = {name for source in sources for name in (source.name, source.attname)}
    return any(source.unique for source in sources) or any(names.issuperset(key) for key in keys)


def _shape(ref: str) -> str:
    return "".join(text + ("{}" if name else "") for text, name, _, _ in Formatter().parse(ref))


def _column(field: NumberField) -> tuple[str, str]:
    return field.model._meta.db_table, field.column
