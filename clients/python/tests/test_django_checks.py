import itertools
import uuid

import pytest
from django.db import models
from django.test import override_settings

import django_site  # noqa: F401
from tidemark_client.django import NumberField
from tidemark_client.django._checks import check_field

_names = (f"Model{i}" for i in itertools.count())


def field(ref, namespace="invoices", **options):
    number = NumberField(namespace=namespace, ref=ref, **options)
    members = {
        "__module__": __name__,
        "Meta": type("Meta", (), {"app_label": "checks", "unique_together": [("shop", "cart")]}),
        "shop": models.IntegerField(),
        "cart": models.IntegerField(),
        "code": models.IntegerField(unique=True),
        "uuid": models.UUIDField(default=uuid.uuid4, unique=True),
        "changed": models.DateTimeField(auto_now=True),
        "order": models.OneToOneField("self", models.PROTECT),
        "number": number,
    }
    type(next(_names), (models.Model,), members)
    return number


def found(*fields):
    return " ".join(m.id.removeprefix("tidemark.") for m in check_field(fields[0], fields))


@pytest.mark.parametrize(
    ("ref", "before_commit", "after_commit"),
    [
        ("{shop}-{cart}", "", ""),
        ("{shop}{cart}", "W001", "W001"),
        ("{cart}", "W001", "W001"),
        ("{uuid}", "W002", ""),
        ("{shop}-{cart}-{changed}", "W002", "W002"),
        ("{order_id}", "W003 W006", "W006"),
        ("{order_id}-{uuid}", "W003 W002", ""),
    ],
)
def test_unsafe_refs_get_warnings(ref, before_commit, after_commit):
    assert found(field(ref)) == before_commit
    assert found(field(ref, after_commit=True)) == after_commit


@pytest.mark.parametrize("ref", ["invoice-{pk}", "{id}", "{shop}-{pk}", "{order}"])
def test_a_ref_that_another_database_repeats_gets_a_warning(ref):
    assert found(field(ref, after_commit=True)) == "W006"


def test_two_models_must_not_share_refs():
    assert found(field("{shop}-{cart}"), field("{cart}-{shop}")) == "W004"
    invoice = field("a-{code}", after_commit=True)
    assert found(invoice, field("a-{cart}")) == "E004"
    assert not found(invoice, field("b-{cart}"), field("a-{cart}", "receipts"))
    assert not found(field("{uuid}", after_commit=True), field("{uuid}"))


def test_after_commit_needs_null_a_valid_condition_and_the_sweep():
    assert found(field("{uuid}", after_commit=True, null=False)) == "E002"
    assert found(field("{uuid}", after_commit=True, when=models.Q(typo=1))) == "E003"
    with override_settings(INSTALLED_APPS=[]):
        assert found(field("{uuid}", after_commit=True)) == "W005"
    with pytest.raises(ValueError, match="needs after_commit"):
        field("{cart}", when=models.Q(shop=1))
