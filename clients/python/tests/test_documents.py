import datetime as dt

import pytest

from fakes import DROP, problem
from tidemark_client import DocumentState

DOCUMENT = {"id": "001", "state": "issued", "bound_at": "2026-01-02T03:04:05.5Z", "new_field": 1}


@pytest.mark.parametrize(("ref", "encoded"), [("a/ü ?%", "a%2F%C3%BC%20%3F%25"), ("..", "%2E%2E")])
def test_a_ref_is_one_path_segment(node, client, ref, encoded):
    node.script(DOCUMENT)
    found = client.find_document("invoices", ref)
    assert found.issued_at == dt.datetime(2026, 1, 2, 3, 4, 5, 500_000, dt.timezone.utc)
    assert node.requests[0].path == f"/v1/namespaces/invoices/refs/{encoded}"


def test_a_missing_document_is_none_even_after_a_lost_response(node, client):
    node.script(DROP, problem(404, "ref_not_found"))
    assert client.find_document("invoices", "order-1") is None


def test_iteration_continues_past_an_empty_page(node, client):
    node.script({"documents": [], "next_page_token": "a+b"}, {"documents": [DOCUMENT]})
    documents = client.documents("invoices", state=DocumentState.ISSUED)
    assert [document.id for document in documents] == ["001"]
    assert node.requests[1].path.endswith("?state=issued&limit=1000&page_token=a%2Bb")


def test_a_document_is_cancelled_by_either_ref_or_id(node, client):
    node.script(DOCUMENT)
    client.cancel_document("invoices", ref="a", reason="returned")
    client.cancel_document("invoices", id="001")
    with pytest.raises(ValueError, match="either"):
        client.cancel_document("invoices", ref="a", id="001")
    assert [(request.path, request.body) for request in node.requests] == [
        ("/v1/namespaces/invoices/refs/a/cancel", {"reason": "returned"}),
        ("/v1/namespaces/invoices/documents/cancel", {"id": "001"}),
    ]
