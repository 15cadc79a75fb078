"""Calls a node through the generated Python client. Run by packaging/check-generated-clients."""
import sys

import tidemark

with tidemark.ApiClient(tidemark.Configuration(host=sys.argv[1])) as client:
    ids = tidemark.IDsApi(client)

    first = ids.generate_ids(generate_request=tidemark.GenerateRequest(namespace="python", ref="order-1"))
    assert isinstance(first, tidemark.Generated) and first.id == "INV-001", first
    second = ids.generate_ids_v1(generate_request=tidemark.GenerateRequest(namespace="python", ref="order-2"))
    assert second.id == "INV-002", second
    batch = ids.generate_ids(generate_request=tidemark.GenerateRequest(count=3))
    assert len(set(batch.ids)) == 3, batch

    ids.cancel_document("python", "order-1", reason=tidemark.Reason(reason="sent back"))
    page = ids.list_documents("python")
    assert [(each.id, each.state) for each in page.documents] == [("INV-001", "cancelled"), ("INV-002", "issued")], page

    report = tidemark.NamespacesApi(client).list_gaps("python")
    assert [(gap.first, gap.reason) for gap in report.gaps] == [("INV-001", "sent back")], report

    for chronological in (True, False):
        rule = tidemark.NamespaceRule(chronological=chronological)
        patched = tidemark.NamespacesApi(client).patch_namespace("python", namespace_rule=rule)
        assert bool(patched.chronological) == chronological, patched

    transaction = tidemark.TransactionsApi(client).open_transaction()
    assert transaction.state == tidemark.TransactionState.TRANSACTION_OPEN, transaction
    assert tidemark.ProblemCode.PROBLEM_LEASE_HELD == "lease_held"

    later = tidemark.Transaction.from_dict(transaction.to_dict() | {"state": "paused", "new_field": 1})
    assert later.state == "paused", later
