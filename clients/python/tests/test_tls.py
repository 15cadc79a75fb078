import asyncio
import ssl
import subprocess

import pytest

from fakes import FakeNode
from tidemark_client import AsyncClient, Client, UnavailableError


def self_signed(path):
    command = (
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node"
        " -addext subjectAltName=IP:127.0.0.1 -keyout -"
    )
    path.write_bytes(subprocess.check_output(command.split()))
    return path


@pytest.fixture
def ca_file(tmp_path):
    return self_signed(tmp_path / "ca.pem")


@pytest.fixture
def url(ca_file):
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(ca_file)
    node = FakeNode()
    node.socket = tls.wrap_socket(node.socket, server_side=True)
    with node.running():
        yield node.url.replace("http:", "https:")


def blocking(url, **options):
    with Client(url, **options) as client:
        return client.generate("orders")


def with_asyncio(url, **options):
    async def main():
        async with AsyncClient(url, **options) as client:
            return await client.generate("orders")

    return asyncio.run(main())


@pytest.mark.parametrize("generate", [blocking, with_asyncio])
@pytest.mark.usefixtures("no_retries")
def test_only_the_given_ca_is_trusted(generate, url, ca_file, tmp_path):
    assert generate(url, ca_file=ca_file) == "1"
    with pytest.raises(UnavailableError, match="CERTIFICATE_VERIFY_FAILED"):
        generate(url, ca_file=self_signed(tmp_path / "other.pem"), deadline=30)


def test_a_missing_ca_file_is_rejected(dead_url, tmp_path):
    with pytest.raises(ValueError, match="ca_file"):
        Client(dead_url, ca_file=tmp_path / "missing.pem")
