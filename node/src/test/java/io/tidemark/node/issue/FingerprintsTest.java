package io.tidemark.node.issue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.request.RequestContext;
import org.junit.jupiter.api.Test;

/** If the hashes changed, a request retried across an upgrade would not be replayed. */
final class FingerprintsTest {

  private final Fingerprints fingerprints = new Fingerprints();

  @Test
  void theHashOfAKeyNeverChanges() {
    assertEquals(
        "b07056feb6c87656b7cdb3c429175ec9db72b3bf", Fingerprints.ofKey("key:a", "payment-1").hex());
  }

  @Test
  void theHashOfTheParametersIsStableAndIndependentOfEarlierRequests() {
    Source invoices = new Source.OfNamespace(new NamespaceName("invoices"));

    assertEquals(
        "d51c6c40a52081bf99def20468fe0926d0188cf3", hashOf(new Source.OfKind(Kind.UUID7), 1, ""));
    assertEquals("5b6526526a29eb4d6f2e822614d0a98f6dd1f92a", hashOf(invoices, 1, ""));
    assertEquals("5c74301f7aed0f75fb146df99fb8a3fbda1603d7", hashOf(invoices, 2, ""));
    assertEquals("685c6db75c052a2b704a72493fd864ea0e2c85ed", hashOf(invoices, 2, "2026-12-01T09"));
  }

  private String hashOf(Source source, int count, String date) {
    IssueRequest request =
        new IssueRequest(
            RequestContext.ofNode(),
            source,
            count,
            DocumentDate.parse(date).orElse(null),
            null,
            "");
    return fingerprints.ofParameters(request).hex();
  }
}
