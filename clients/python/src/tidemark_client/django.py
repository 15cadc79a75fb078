"""A Django model field that numbers each row once.

The setting `TIDEMARK` holds the arguments of `Client`, such as `{"urls": [...], "api_key": ...}`.
"""

import datetime as dt
import functools
from string import Formatter
from typing import TYPE_CHECKING, Any, TypeAlias

from django.conf import settings
from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.core.signals import setting_changed
from django.db import models
from django.utils import timezone

from ._client import Client
from ._enums import DocumentState

__all__ = ["NumberField", "get_client"]

if TYPE_CHECKING:
    _CharField: TypeAlias = models.CharField[str, str]
else:
    _CharField = models.CharField

_DEFAULTS = {"max_length": 255, "unique": True, "blank": True, "editable": False}


@functools.cache
def get_client() -> Client:
    """Returns the shared client that the setting `TIDEMARK` describes."""
    arguments = getattr(settings, "TIDEMARK", None)
    if not arguments:
        raise ImproperlyConfigured('add the setting TIDEMARK = {"urls": [...], "api_key": ...}')
    return Client(**arguments)


def _reset_client(setting: str, **_: Any) -> None:
    if setting == "TIDEMARK" and get_client.cache_info().currsize:
        get_client().close()
        get_client.cache_clear()


setting_changed.connect(_reset_client)


class NumberField(_CharField):
    """Gets its number when `save` or `bulk_create` writes a row that has none.

        number = NumberField(namespace="invoices", ref="order-{order_id}")

    The number is bound to `ref`, so a row that is saved again after a rollback or a crash gets
    the same one. Build it from values that are unique and that a retry repeats: not from a random
    default, or a key that the same database transaction generates. If you abandon a rolled-back
    row, its number stays in the register; cancel it with `get_client().cancel_document`.

    Each row costs one request. To add the field to a table that has rows, use `null=True`:
    those rows are numbered when they are next saved. To copy a row, clear its number, as you would
    any unique field.

    Args:
        namespace: the namespace of the numbers.
        ref: a format string over the model's fields.
        series: another such string, if the namespace's template has a series.
        date_field: the field with the document date. A `DateTimeField` is read in `TIME_ZONE`.
            If it has `auto_now_add`, declare it before this field.
    """

    def __init__(
        self,
        *args: Any,
        namespace: str,
        ref: str,
        series: str | None = None,
        date_field: str | None = None,
        **kwargs: Any,
    ) -> None:
        self.namespace = namespace
        self.ref = ref
        self.series = series
        self.date_field = date_field
        if not _placeholders(ref):
            raise ValueError(f'ref must name a field, as in "order-{{order_id}}", not {ref!r}')
        options: dict[str, Any] = {**_DEFAULTS, **kwargs}
        super().__init__(*args, **options)

    def deconstruct(self) -> Any:
        name, path, args, kwargs = super().deconstruct()
        # Django omits options that have its own defaults, which differ from this field's.
        for option in (*_DEFAULTS, "namespace", "ref", "series", "date_field"):
            if (value := getattr(self, option)) is not None:
                kwargs[option] = value
        return name, path, args, kwargs

    def check(self, **kwargs: Any) -> list[checks.CheckMessage]:
        messages = list(super().check(**kwargs))
        names = _placeholders(self.ref) + _placeholders(self.series or "")
        if self.date_field:
            names.append(self.date_field)
        for name in names:
            try:
                self._source(name)
            except ImproperlyConfigured as error:
                messages.append(checks.Error(str(error), obj=self, id="tidemark.E001"))
        return messages

    def pre_save(self, model_instance: models.Model, add: bool) -> Any:
        number = getattr(model_instance, self.attname)
        memo = f"_tidemark_{self.attname}"
        bound_ref, bound_number = getattr(model_instance, memo, (None, None))
        # A rollback leaves the number on the instance, which may then be inserted with another ref.
        if number and not (add and number == bound_number):
            return number
        ref = self._format(self.ref, model_instance)
        # Django may call this twice for one insert. After an earlier one, the number may be
        # cancelled.
        if not number or ref != bound_ref or not model_instance._state.adding:
            number = self._generate(ref, model_instance)
            setattr(model_instance, self.attname, number)
            setattr(model_instance, memo, (ref, number))
        return number

    def _generate(self, ref: str, row: models.Model) -> str:
        generated = get_client().generate_with_state(
            self.namespace,
            ref,
            series=self._format(self.series, row) if self.series else None,
            date=_day(self._value(self.date_field, row)) if self.date_field else None,
        )
        if generated.state is DocumentState.CANCELLED:
            raise ValueError(f"{generated.id} of {ref} is cancelled; a replacement needs a new ref")
        return generated.id

    def _format(self, template: str, row: models.Model) -> str:
        values = {name: self._value(name, row) for name in _placeholders(template)}
        return template.format_map(values)

    def _value(self, name: str, row: models.Model) -> Any:
        source = self._source(name)
        value = getattr(row, source.attname)
        if value is None or value == "" or hasattr(value, "resolve_expression"):
            raise ValueError(f"{self} needs a value in {name} before the row is saved")
        # Two spellings of a value, such as a UUID with and without dashes, must give one ref.
        return source.to_python(value)

    def _source(self, name: str) -> "models.Field[Any, Any]":
        for field in self.model._meta.fields:
            if name in (field.name, field.attname) and field is not self:
                if isinstance(field, models.AutoField):
                    raise ImproperlyConfigured(f"{name} has no value until the row is inserted")
                return field
        raise ImproperlyConfigured(f"{self.model.__name__} has no other field named {name!r}")


def _day(value: dt.date) -> dt.date:
    if not isinstance(value, dt.datetime):
        return value
    # Not the current time zone, which can differ between a request and its retry.
    return value.astimezone(timezone.get_default_timezone()).date()


def _placeholders(template: str) -> list[str]:
    return [name for _, name, _, _ in Formatter().parse(template) if name is not None]
