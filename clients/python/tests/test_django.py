import pytest
from django.db import IntegrityError, connection, migrations, models, transaction
from django.db.migrations.state import ProjectState
from django.db.migrations.writer import MigrationWriter
from django.forms import modelform_factory
from django.test import override_settings

from django_site import tables
from fakes import problem
from tidemark_client import RefusedError
from tidemark_client.django import NumberField
from tidemark_client.testing import FakeClient


class Invoice(models.Model):
    order = models.IntegerField(unique=True)
    number = NumberField(namespace="invoices", ref="order-{order}")

    class Meta:
        app_label = "shop"


class OldInvoice(models.Model):
    order = models.IntegerField(primary_key=True)
    paid = models.BooleanField(default=False)
    number = NumberField(namespace="invoices", ref="old-{order}", null=True)

    class Meta:
        app_label = "shop"


@pytest.fixture(autouse=True)
def _database(node):
    with tables(Invoice, OldInvoice), override_settings(TIDEMARK={"urls": node.url}):
        yield


def stored():
    return dict(Invoice.objects.values_list("order", "number"))


def create_and_roll_back(order):
    with transaction.atomic():
        invoice = Invoice.objects.create(order=order)
        transaction.set_rollback(True)
    return invoice


def test_a_row_is_numbered_once(node):
    Invoice.objects.create(order=7).save()
    Invoice.objects.get().save()
    assert stored() == {7: "1"}
    assert [request.body["ref"] for request in node.requests] == ["order-7"]


def test_bulk_create_numbers_the_rows_that_have_no_number():
    rows = [Invoice(order=7), Invoice(order=8, number="old"), Invoice(order=9)]
    Invoice.objects.bulk_create(rows)
    assert stored() == {7: "1", 8: "old", 9: "2"}


def test_a_retry_after_a_rollback_gets_the_same_number():
    create_and_roll_back(7)
    Invoice.objects.create(order=8)
    Invoice.objects.create(order="07")
    assert stored() == {7: "1", 8: "2"}


def test_a_rolled_back_number_does_not_move_to_another_ref():
    invoice = create_and_roll_back(7)
    invoice.order = 8
    invoice.save()
    assert stored() == {8: "2"}


def test_an_incomplete_ref_uses_no_number(node):
    with pytest.raises(ValueError, match="needs a value in order"):
        Invoice.objects.create()
    assert not node.requests


def test_a_cancelled_number_is_not_stored(node):
    node.script({"id": "1", "state": "cancelled"})
    with pytest.raises(ValueError, match="cancelled"):
        Invoice.objects.create(order=7)
    assert not stored()


def test_migrations_keep_the_options():
    field = NumberField(namespace="invoices", ref="{order}", series="{shop}", unique=False).clone()
    assert (field.ref, field.series, field.unique) == ("{order}", "{shop}", False)


def test_the_system_check_rejects_generated_and_missing_fields():
    class Receipt(models.Model):
        number = NumberField(namespace="receipts", ref="{id}-{missing}")

        class Meta:
            app_label = "shop"

    errors = Receipt._meta.get_field("number").check()
    assert [error.id for error in errors] == ["tidemark.E001"] * 2


def test_a_failed_bulk_create_loses_no_number():
    with pytest.raises(IntegrityError):
        Invoice.objects.bulk_create(Invoice(order=order) for order in (7, 8, 8))
    Invoice.objects.bulk_create(Invoice(order=order) for order in (9, 8, 7))
    assert stored() == {7: "1", 8: "2", 9: "3"}


def test_a_number_that_was_cancelled_after_a_rollback_is_not_stored(node):
    invoice = create_and_roll_back(7)
    node.script({"id": "1", "state": "cancelled"})
    with pytest.raises(ValueError, match="cancelled"):
        invoice.save()


def test_a_copy_never_shares_the_number():
    Invoice.objects.create(order=7)
    copy = Invoice.objects.get()
    copy.pk, copy.order = None, 8
    with pytest.raises(IntegrityError):
        copy.save()
    copy.number = ""
    copy.save()
    assert stored() == {7: "1", 8: "2"}


def test_a_stored_row_keeps_its_number_when_its_ref_changes():
    invoice = Invoice.objects.create(order=7)
    invoice.order = 8
    invoice.save()
    assert stored() == {8: "1"}


@override_settings(USE_TZ=True, TIME_ZONE="Asia/Tokyo")
def test_a_migration_adds_the_field_to_a_table_with_rows(node):
    def migrate(state, operation):
        migration = migrations.Migration("step", "shop")
        migration.operations = [operation]
        module = {}
        exec(MigrationWriter(migration).as_string(), module)
        with connection.schema_editor() as editor:
            return module["Migration"]("step", "shop").apply(state, editor)

    fields = [("key", models.IntegerField(primary_key=True)), ("at", models.DateTimeField())]
    state = migrate(ProjectState(), migrations.CreateModel("Bill", fields))
    for key in (7, 8):
        state.apps.get_model("shop.Bill").objects.create(key=key, at="2026-12-31T20:00Z")
    number = NumberField(namespace="bills", ref="{key}", date_field="at", null=True)
    state = migrate(state, migrations.AddField("Bill", "number", number))
    bills = state.apps.get_model("shop.Bill").objects
    bills.get(key=8).save()
    assert dict(bills.values_list("key", "number")) == {7: None, 8: "1"}
    assert [request.body["date"] for request in node.requests] == ["2027-01-01"]


def test_a_row_with_its_own_key_and_an_automatic_date_is_numbered(node):
    class Ticket(models.Model):
        order = models.IntegerField(primary_key=True)
        created = models.DateTimeField(auto_now_add=True)
        number = NumberField(namespace="tickets", ref="{order}", date_field="created")

        class Meta:
            app_label = "shop"

    with tables(Ticket):
        Ticket(order=7).save()
        assert Ticket.objects.get().number == "1"
    assert len(node.requests) == 1


def test_existing_migrations_stay_current():
    _, path, _, options = NumberField(namespace="invoices", ref="{order}").deconstruct()
    assert path == "tidemark_client.django.NumberField"
    assert set(options) == {"namespace", "ref", "max_length", "unique", "blank", "editable"}


@pytest.mark.parametrize("code", ["period_not_open", "books_closed"])
def test_an_old_row_of_a_closed_period_is_saved_without_a_number(node, caplog, code):
    OldInvoice(order=7).save_base(raw=True)
    row = OldInvoice.objects.get()
    row.paid = True
    node.script(problem(403, "not_allowed"), problem(409, code))
    with pytest.raises(RefusedError, match="not_allowed"):
        row.save()
    row.save()
    assert list(OldInvoice.objects.values_list("paid", "number")) == [(True, None)]
    assert "stays empty" in caplog.text


@pytest.mark.parametrize("code", ["period_not_open", "books_closed"])
def test_a_closed_period_refuses_new_rows_and_new_numbers(node, code):
    cleared = OldInvoice.objects.create(order=7)
    cleared.number = None
    node.script(problem(409, code))
    for row in (cleared, OldInvoice(order=8), Invoice(order=9)):
        with pytest.raises(RefusedError, match=code):
            row.save()


def test_fixtures_without_numbers_store_null_or_get_a_warning(node, caplog):
    for order in (7, 8):
        OldInvoice(order=order, number="").save_base(raw=True)
    assert OldInvoice.objects.filter(number=None).count() == 2
    Invoice(order=7).save_base(raw=True)
    assert caplog.text.count("use null=True") == 1
    assert not node.requests


def test_a_form_rejects_a_second_invoice_if_the_ref_is_unique():
    Invoice.objects.create(order=7)
    assert modelform_factory(Invoice, fields="__all__")({"order": 7}).has_error("order", "unique")


def test_a_patched_get_client_keeps_the_field_from_the_cluster(node, monkeypatch):
    monkeypatch.setattr("tidemark_client.django.get_client", FakeClient)
    assert Invoice.objects.create(order=7).number == "1"
    assert not node.requests
