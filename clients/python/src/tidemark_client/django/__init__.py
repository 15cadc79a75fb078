"""A Django model field that numbers each row once. See docs/guides/own-database.md.

The setting `TIDEMARK` holds the arguments of `Client`, such as `{"urls": [...], "api_key": ...}`.
With `TIDEMARK_FAKE_IN_TESTS = True`, tests get an in-memory fake instead.
"""

from django.core import checks
from django.core.signals import setting_changed
from django.db.models.signals import post_save, pre_save

from ._after_commit import number_after_commit
from ._checks import check_models
from ._field import NumberField, prepare_fixture
from ._settings import get_client, reset_clients

__all__ = ["NumberField", "get_client"]

# Migrations and pickles record this name.
NumberField.__module__ = __name__

# Not in AppConfig.ready, because the field also works without an entry in INSTALLED_APPS.
checks.register(check_models, checks.Tags.models)
setting_changed.connect(reset_clients)
# For all senders, because proxies and subclasses send the signal under their own class.
pre_save.connect(prepare_fixture)
post_save.connect(number_after_commit)
