package io.tidemark.node.issue;

import io.tidemark.core.Kind;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.RequestHash;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hashes by which a repeated request for IDs is recognised. They are stored, and compared by
 * later versions, so no word that goes into them may ever change. Safe for use by many threads.
 */
final class Fingerprints {

  /** Most requests ask for what the one before did. */
  private volatile @Nullable Hashed last;

  private record Asked(Source source, int count, @Nullable DocumentDate date) {}

  private record Hashed(Asked asked, RequestHash hash) {}

  /** Of what a caller has named a request. */
  static RequestHash ofKey(String principal, String key) {
    return RequestHash.of(List.of(principal, "generate", key));
  }

  /** Of what a request asks for. */
  RequestHash ofAsked(IssueRequest request) {
    Asked asked = new Asked(request.source(), request.count(), request.date());
    Hashed known = last;
    if (known == null || !known.asked().equals(asked)) {
      known = new Hashed(asked, hash(asked));
      last = known;
    }
    return known.hash();
  }

  private static RequestHash hash(Asked asked) {
    String source =
        switch (asked.source()) {
          case Source.OfNamespace(NamespaceName name) -> "OfNamespace[name=" + name.value() + "]";
          case Source.OfKind(Kind kind) -> "OfKind[kind=" + kind.name() + "]";
        };
    return RequestHash.of(
        List.of(source, Integer.toString(asked.count()), String.valueOf(asked.date())));
  }
}
