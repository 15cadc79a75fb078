package io.tidemark.node.issue;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the hashes that identify an idempotent request for IDs. They are stored and compared by
 * later versions, so the hashed strings must never change. Thread-safe.
 */
public final class Fingerprints {

  /** Caches the last hash, because most requests have the same parameters as the previous one. */
  private volatile @Nullable Hashed last;

  private record Parameters(
      Source source,
      int count,
      @Nullable DocumentDate date,
      String series,
      List<String> seriesList,
      @Nullable DocumentId corrects) {}

  private record Hashed(Parameters parameters, RequestHash hash) {}

  /** Hashes an idempotency key. */
  public static RequestHash ofKey(String principal, String key) {
    return RequestHash.of(List.of(principal, "generate", key));
  }

  /** Hashes the parameters of a request. */
  RequestHash ofParameters(IssueRequest request) {
    Parameters parameters =
        new Parameters(
            request.source(),
            request.count(),
            request.date(),
            request.series(),
            request.seriesList(),
            request.corrects());
    Hashed known = last;
    if (known == null || !known.parameters().equals(parameters)) {
      known = new Hashed(parameters, hash(parameters));
      last = known;
    }
    return known.hash();
  }

  private static RequestHash hash(Parameters parameters) {
    String source =
        switch (parameters.source()) {
          case Source.OfNamespace(NamespaceName name) -> "OfNamespace[name=" + name.value() + "]";
          case Source.OfKind(Kind kind) -> "OfKind[kind=" + kind.name() + "]";
        };
    String count = Integer.toString(parameters.count());
    String date = String.valueOf(parameters.date());
    if (!parameters.seriesList().isEmpty()) {
      return RequestHash.of(
          Stream.concat(Stream.of(source, count, "series list"), parameters.seriesList().stream())
              .toList());
    }
    DocumentId corrects = parameters.corrects();
    if (corrects != null) {
      return RequestHash.of(
          List.of(
              source,
              count,
              date,
              parameters.series(),
              corrects.namespace().value(),
              corrects.id()));
    }
    return RequestHash.of(
        parameters.series().isEmpty()
            ? List.of(source, count, date)
            : List.of(source, count, date, parameters.series()));
  }
}
