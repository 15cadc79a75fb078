from contextlib import suppress

from django.core.management import call_command
from django.test import TestCase, override_settings

from .models import Invoice, check_out


def accept(order):
    pass


def decline(order):
    raise ValueError("the card was declined")


class CheckoutTest(TestCase):
    @override_settings(TIDEMARK_FAKE_IN_TESTS=True)  # a new fake, which starts at 1
    def test_a_declined_card_uses_no_number(self):
        with self.captureOnCommitCallbacks(execute=True):
            with suppress(ValueError):
                check_out(7, decline)
            invoice = check_out(7, accept)
        assert invoice.number == "1"

    def test_the_sweep_numbers_what_is_left(self):
        assert check_out(7, accept).number is None
        call_command("tidemark_sweep")
        assert Invoice.objects.get().number

    def test_the_models_are_safe(self):
        call_command("check", fail_level="WARNING")
