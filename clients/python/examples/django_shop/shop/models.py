from uuid import uuid4

from django.db import models, transaction
from django.utils import timezone

from tidemark_client.django import NumberField


class Order(models.Model):
    cart = models.IntegerField(unique=True)


class Invoice(models.Model):
    uuid = models.UUIDField(default=uuid4, unique=True, editable=False)
    order = models.ForeignKey(Order, on_delete=models.PROTECT)
    issued_at = models.DateTimeField(null=True, blank=True)  # empty in a draft
    number = NumberField(
        namespace="billing",
        ref="invoice-{uuid}",
        date_field="issued_at",
        after_commit=True,
        when=models.Q(issued_at__isnull=False),
    )


def check_out(cart, charge):
    with transaction.atomic():
        order = Order.objects.create(cart=cart)
        invoice = Invoice.objects.create(order=order, issued_at=timezone.now())
        charge(order)  # an exception rolls back both rows, and uses no number
    return invoice  # invoice.number is set, or None if the request failed
