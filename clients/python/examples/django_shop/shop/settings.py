import os

INSTALLED_APPS = ["tidemark_client.django", "shop"]
TIME_ZONE = "Europe/Berlin"  # the zone of the namespace
TIDEMARK = {"urls": os.getenv("TIDEMARK_ENDPOINTS"), "api_key": os.getenv("TIDEMARK_API_KEY")}
TIDEMARK_FAKE_IN_TESTS = True

USE_TZ = True
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"
if name := os.getenv("SHOP_POSTGRES_DATABASE"):  # PGHOST and PGUSER select the server
    DATABASES = {"default": {"ENGINE": "django.db.backends.postgresql", "NAME": name}}
else:
    DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "shop.sqlite3"}}
