import datetime as dt
import io
import json

import pytest
from django.core import serializers
from django.core.management import CommandError, call_command
from django.db import models, transaction
from django.db.migrations.writer import MigrationWriter
from django.test import override_settings

from django_site import tables
from fakes import problem
from tidemark_client.django import NumberField, get_client


class Bill(models.Model):
    draft = models.BooleanField(default=False)
    day = models.DateField(default=dt.date(2026, 6, 1))
    number = NumberField(
        namespace="bills",
        ref="bill-{pk}",
        date_field="day",
        after_commit=True,
        when=models.Q(draft=False, day__gte=dt.date(2026, 1, 1)),
    )

    class Meta:
        app_label = "django_site"


class ProxyBill(Bill):
    class Meta:
        app_label = "django_site"
        proxy = True


class ChildBill(Bill):
    code = models.IntegerField(primary_key=True, default=99)

    class Meta:
        app_label = "django_site"


@pytest.fixture(autouse=True)
def _database(node):
    with tables(Bill, ChildBill), override_settings(TIDEMARK={"urls": node.url}):
        yield


def stored():
    return list(Bill.objects.order_by("pk").values_list("number", flat=True))


def sweep(*arguments):
    output = io.StringIO()
    call_command("tidemark_sweep", *arguments, stdout=output, skip_checks=False)
    return output.getvalue().strip().removeprefix("django_site.Bill.number: ")


@pytest.mark.parametrize("model", [Bill, ProxyBill, ChildBill])
def test_a_row_is_numbered_once_after_the_commit(node, model):
    with transaction.atomic():
        bill = model.objects.create()
        bill.save()
        assert not node.requests
    assert [bill.number] == stored() == ["1"]
    assert [request.body["ref"] for request in node.requests] == ["bill-1"]


def test_only_the_committed_state_counts(node):
    with transaction.atomic():
        Bill.objects.create().delete()
        Bill.objects.create()
        Bill.objects.update(draft=True)
        with transaction.atomic():
            Bill.objects.create()
            transaction.set_rollback(True)
    assert not node.requests


def test_drafts_and_old_rows_are_not_numbered():
    Bill.objects.create(day="2025-11-03", number="").save()
    bill = Bill.objects.create(draft=True, number="")
    assert sweep() == "0 of 0 numbered"
    bill.draft = False
    bill.save(update_fields=["draft"])
    assert stored() == [None, "1"]


def test_a_stale_instance_keeps_the_stored_number():
    stale = Bill.objects.create(draft=True)
    Bill.objects.update(draft=False)
    sweep()
    stale.save()
    assert [stale.number] == stored() == ["1"]


def test_a_copy_does_not_get_the_number_of_its_original():
    with transaction.atomic():
        bill = Bill.objects.create()
        bill.pk = None
        bill.save()
    assert (bill.number, stored()) == ("2", ["1", "2"])


def test_an_outage_fails_no_save_and_ends_the_sweep_early(node, no_retries, caplog):
    node.script(problem(503, "no_quorum", retryable=True))
    assert [Bill.objects.create().number for _ in range(2)] == [None, None]
    assert "left for tidemark_sweep" in caplog.text
    with pytest.raises(CommandError):
        sweep()
    assert len(node.requests) == 3
    node.script()
    assert sweep() == "2 of 2 numbered"


def test_the_sweep_stores_a_number_that_was_issued_before_a_crash():
    Bill.objects.bulk_create([Bill(), Bill()])
    get_client().generate_for("bills", "bill-2")
    sweep()
    assert stored() == ["2", "1"]


def test_the_sweep_numbers_fixtures_in_the_order_of_their_dates():
    rows = [{"model": "django_site.bill", "fields": {"day": f"2026-06-0{d}"}} for d in (2, 1)]
    for row in serializers.deserialize("json", json.dumps(rows)):
        row.save()
    assert sweep("--dry-run") == "2 to number"
    assert sweep("django_site.Bill") == "2 of 2 numbered"
    assert stored() == ["2", "1"]


def test_the_sweep_continues_after_rows_that_fail(node):
    Bill.objects.bulk_create([Bill(), Bill(), Bill()])
    node.script(problem(409, "period_not_open"), {"id": "1", "state": "cancelled"}, {"id": "2"})
    with pytest.raises(CommandError):
        sweep()
    assert stored() == [None, None, "2"]


def test_the_sweep_refuses_uncommitted_rows_and_unknown_models():
    with transaction.atomic():
        Bill.objects.create()
        with pytest.raises(RuntimeError, match="durable"):
            sweep()
    with pytest.raises(CommandError, match="typo"):
        sweep("django_site.Typo")


def test_migrations_keep_the_mode_and_the_condition():
    field = Bill._meta.get_field("number")
    source, imports = MigrationWriter.serialize(field)
    scope = {}
    exec("\n".join([*imports, f"field = {source}"]), scope)
    assert (scope["field"].after_commit, scope["field"].when) == (True, field.when)
