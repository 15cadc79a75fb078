"""The model field."""

import datetime as dt
import logging
from collections.abc import Iterable
from string import Formatter
from typing import TYPE_CHECKING, Any, TypeAlias

from django.core import checks
from django.core.exceptions import ImproperlyConfigured
from django.db import models
from django.utils import timezone

from .._enums import DocumentState, ErrorCode
from .._errors import RefusedError

if TYPE_CHECKING:
    _CharField: TypeAlias = models.CharField[str, str]
else:
    _CharField = models.CharField

log = logging.getLogger("tidemark_client.django")

_DEFAULTS = {"max_length": 255, "unique": True, "blank": True, "editable": False}


class NumberField(_CharField):
    """Gives each row one number, which is bound to its `ref`.

        number = NumberField(namespace="invoices", ref="invoice-{uuid}", after_commit=True)

    With `after_commit`, which is recommended, `save` stores NULL, and the row is numbered once its
    transaction has committed. A rollback uses no number. Schedule `manage.py tidemark_sweep` for
    the rows that a crash, an outage or a bulk operation leaves behind.

    Without it, `save` and `bulk_create` number any row that has no number, old ones too, before
    they write it. After a rollback, only a retry with the same `ref` puts that number to use. So
    don't build it from a random default, or a key that the same database transaction generates.
    Cancel an abandoned number with `get_client().cancel_document`. An old row whose period isn't
    open, or whose books are closed, is saved without a number.

    Each row costs one request. To copy a row, clear its number, as you would any unique field.

    Args:
        namespace: the namespace of the numbers.
        ref: a format string over the model's fields. It must be unique, and never change.
            Avoid auto-increment keys, which a second or a restored database repeats.
        series: another such string, if the namespace's template has a series.
        date_field: the field with the document date. A `DateTimeField` is read in `TIME_ZONE`,
            which must be the namespace's zone. If it has `auto_now_add`, declare it first.
        after_commit: whether to number the row after the commit. It implies `null=True`.
        when: a `Q` object that selects the rows to number. It needs `after_commit`.
    """

    def __init__(
        self,
        *args: Any,
        namespace: str,
        ref: str,
        series: str | None = None,
        date_field: str | None = None,
        after_commit: bool = False,
        when: models.Q | None = None,
        **kwargs: Any,
    ) -> None:
        self.namespace = namespace
        self.ref = ref
        self.series = series
        self.date_field = date_field
        self.after_commit = after_commit
        self.when = when
        if when is not None and not (after_commit and isinstance(when, models.Q)):
            raise ValueError("when must be a Q object, and needs after_commit=True")
        if not _placeholders(ref):
            raise ValueError(f'ref must name a field, as in "invoice-{{uuid}}", not {ref!r}')
        options: dict[str, Any] = {**_DEFAULTS, "null": after_commit, **kwargs}
        super().__init__(*args, **options)

    def deconstruct(self) -> Any:
        name, path, args, kwargs = super().deconstruct()
        # Django omits options that have its own defaults, which differ from this field's.
        for option in (*_DEFAULTS, "namespace", "ref", "series", "date_field", "when"):
            if (value := getattr(self, option)) is not None:
                kwargs[option] = value
        if self.after_commit:
            kwargs.update(after_commit=True, null=self.null)
        return name, path, args, kwargs

    def check(self, **kwargs: Any) -> list[checks.CheckMessage]:
        messages = list(super().check(**kwargs))
        for name in self._source_names():
            try:
                self._source(name)
            except ImproperlyConfigured as error:
                messages.append(checks.Error(str(error), obj=self, id="tidemark.E001"))
        return messages

    def pre_save(self, model_instance: models.Model, add: bool) -> Any:
        number = getattr(model_instance, self.attname)
        if not number and not add and (self.after_commit or self._awaits_insert(model_instance)):
            # The row may have been numbered since this instance was loaded.
            return models.F(self.attname)
        if self.after_commit:
            return number or None
        memo = f"_tidemark_{self.attname}"
        bound_ref, bound_number = getattr(model_instance, memo, (None, None))
        # A rollback leaves the number on the instance, which may then be inserted with another ref.
        if number and not (add and number == bound_number):
            return number
        ref = self._format(self.ref, model_instance)
        # Django may call this twice for one insert. After an earlier one, the number may be
        # cancelled.
        if not number or ref != bound_ref or not model_instance._state.adding:
            try:
                number = self.request_number(model_instance)
            except RefusedError as error:
                closed = error.code in (ErrorCode.PERIOD_NOT_OPEN, ErrorCode.BOOKS_CLOSED)
                if add or not closed or not self._stored_unnumbered(model_instance):
                    raise
                log.warning("%s of row %s stays empty: %s", self, model_instance.pk, error)
                return models.F(self.attname)
            setattr(model_instance, self.attname, number)
            setattr(model_instance, memo, (ref, number))
        return number

    def ref_fields(self) -> "list[models.Field[Any, Any]]":
        """Returns the fields that `ref` names."""
        return [self._source(name) for name in _placeholders(self.ref)]

    def request_number(self, row: models.Model) -> str:
        """Requests the number of the row's ref, without storing it."""
        from . import get_client  # Applications' tests patch this name.

        ref = self._format(self.ref, row)
        generated = get_client().generate_with_state(
            self.namespace,
            ref,
            series=self._format(self.series, row) if self.series else None,
            date=_day(self._value(self.date_field, row)) if self.date_field else None,
        )
        if generated.state is DocumentState.CANCELLED:
            raise ValueError(f"{generated.id} of {ref} is cancelled; a replacement needs a new ref")
        return generated.id

    def _stored_unnumbered(self, row: models.Model) -> bool:
        stored = type(row)._base_manager.using(row._state.db).filter(pk=row.pk)
        return any(not number for number in stored.values_list(self.attname, flat=True))

    def _awaits_insert(self, row: models.Model) -> bool:
        # If a new row has a key, Django first tries an UPDATE, for which auto_now_add sets nothing.
        return bool(row._state.adding) and any(
            getattr(source, "auto_now_add", False) and getattr(row, source.attname) is None
            for source in map(self._source, self._source_names())
        )

    def _source_names(self) -> list[str]:
        names = _placeholders(self.ref) + _placeholders(self.series or "")
        return [*names, self.date_field] if self.date_field else names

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
        if name == "pk":
            name = self.model._meta.pk.name
        for field in self.model._meta.concrete_fields:
            if name in (field.name, field.attname) and field is not self:
                if isinstance(field, models.AutoField) and not self.after_commit:
                    raise ImproperlyConfigured(f"{name} has no value until the row is inserted")
                return field
        raise ImproperlyConfigured(f"{self.model.__name__} has no other field named {name!r}")


def number_fields(classes: Iterable[type[models.Model]]) -> list[NumberField]:
    """Returns each field once, even if proxies or subclasses inherit it."""
    fields = (field for model in classes for field in model._meta.local_fields)
    return [field for field in fields if isinstance(field, NumberField)]


def prepare_fixture(instance: models.Model, raw: bool, **_: Any) -> None:
    """Stores a missing number as NULL if it can. Fixtures skip the field's `pre_save`."""
    if not raw:
        return
    for field in number_fields([instance._meta.concrete_model]):
        if getattr(instance, field.attname):
            continue
        if field.null:
            setattr(instance, field.attname, None)
        else:
            log.warning("%s is empty in a fixture; add the number, or use null=True", field)


def _day(value: dt.date) -> dt.date:
    if not isinstance(value, dt.datetime):
        return value
    # Not the current time zone, which can differ between a request and its retry.
    return value.astimezone(timezone.get_default_timezone()).date()


def _placeholders(template: str) -> list[str]:
    return [name for _, name, _, _ in Formatter().parse(template) if name is not None]
