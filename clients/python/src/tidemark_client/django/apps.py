"""The application that provides the command `tidemark_sweep`."""

from django.apps import AppConfig


class TidemarkConfig(AppConfig):
    name = "tidemark_client.django"
    label = "tidemark"
