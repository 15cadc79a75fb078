package io.tidemark.node.issue;

import io.tidemark.node.service.IssueRequest;

/** Derives requests for IDs from others. */
public final class TestRequests {

  private TestRequests() {}

  public static IssueRequest inSeries(IssueRequest base, String series) {
    return new IssueRequest(
        base.context(), base.source(), base.count(), base.date(), base.idempotency(), series);
  }
}
