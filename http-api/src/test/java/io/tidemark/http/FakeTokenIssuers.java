package io.tidemark.http;

import io.tidemark.core.access.IssuerName;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.Propagation;
import io.tidemark.node.service.TokenIssuers;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Keeps issuers in a map, each with all that was given as its keys as one. */
final class FakeTokenIssuers implements TokenIssuers {

  private static final Propagation IN_FORCE = new Propagation(List.of(), List.of(), null);

  private final Map<IssuerName, Entry> issuers = new ConcurrentSkipListMap<>();

  @Override
  public Result<Changed<Entry>> put(
      RequestContext context, IssuerName name, TokenIssuer trusted, String keys) {
    TokenIssuerRecord issuer =
        new TokenIssuerRecord(
            name, context.tenant(), trusted, List.of(keys), FakeAccess.NOW.toEpochMilli(), 1);
    Entry entry = new Entry(issuer, List.of("a warning"));
    issuers.put(name, entry);
    return Result.of(new Changed<>(entry, IN_FORCE));
  }

  @Override
  public Result<Changed<IssuerName>> delete(RequestContext context, IssuerName name) {
    issuers.remove(name);
    return Result.of(new Changed<>(name, IN_FORCE));
  }

  @Override
  public Result<List<Entry>> all(RequestContext context) {
    return Result.of(List.copyOf(issuers.values()));
  }
}
