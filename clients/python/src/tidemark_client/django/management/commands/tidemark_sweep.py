"""Numbers the rows that a crash, an outage or a bulk operation left without a number."""

from argparse import ArgumentParser
from typing import Any

from django.apps import apps
from django.core.management.base import BaseCommand, CommandError
from django.db import router

from tidemark_client import OutcomeUnknownError, UnavailableError
from tidemark_client.django._after_commit import ROW_ERRORS, number_row, pending
from tidemark_client.django._field import NumberField, number_fields


class Command(BaseCommand):
    help = "Numbers the rows that are still waiting for a NumberField with after_commit=True."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("models", nargs="*", metavar="app.Model", help="by default, all")
        parser.add_argument("--database", help="by default, the one that each model writes to")
        parser.add_argument("--dry-run", action="store_true", help="only count the rows")

    def handle(self, *args: Any, **options: Any) -> None:
        complete = True
        for field in _fields(options["models"]):
            using = options["database"] or router.db_for_write(field.model)
            order = [field.date_field, "pk"] if field.date_field else ["pk"]
            rows = pending(field, using).order_by(*order)
            # A condition on related rows can match a row several times.
            keys = list(dict.fromkeys(rows.values_list("pk", flat=True)))
            if options["dry_run"]:
                self.stdout.write(f"{field}: {len(keys)} to number")
            else:
                complete &= self._sweep(field, keys, using)
        if not complete:
            raise CommandError("some rows could not be numbered")

    def _sweep(self, field: NumberField, keys: list[Any], using: str) -> bool:
        numbered, complete = 0, True
        for pk in keys:
            try:
                numbered += bool(number_row(field, pk, using, wait=False))
            except ROW_ERRORS as error:
                complete = False
                self.stderr.write(f"{field} of row {pk}: {error}")
                if isinstance(error, UnavailableError | OutcomeUnknownError):
                    break  # Each further row would wait for the whole deadline too.
        self.stdout.write(f"{field}: {numbered} of {len(keys)} numbered")
        return complete


def _fields(labels: list[str]) -> list[NumberField]:
    fields = [field for field in number_fields(apps.get_models()) if field.after_commit]
    wanted = {label.lower() for label in labels}
    if unknown := wanted - {field.model._meta.label_lower for field in fields}:
        raise CommandError(f"no NumberField with after_commit=True in {', '.join(sorted(unknown))}")
    return [field for field in fields if not wanted or field.model._meta.label_lower in wanted]
