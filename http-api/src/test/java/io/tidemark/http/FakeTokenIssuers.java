package io.tidemark.http;

import io.tidemark.core.access.IssuerName;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.node.service.AccessControl.Changed;
import io.tidemark.node.service.AccessControl.InForce;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.RequestContext;
import io.tidemark.node.service.TokenIssuers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Keeps issuers in a map, each with all that was given as its keys as one. */
final class FakeTokenIssuers implements TokenIssuers {

  private static final InForce IN_FORCE = new InForce(List.of(), List.of(), null);

  private final Map<IssuerName, Entry> issuers = new ConcurrentSkipListMap<>();

  @Override
  public Answer<Changed<Entry>> put(
      RequestContext context, IssuerName name, TokenIssuer trusted, String keys) {
    TokenIssuerRecord issuer =
        new TokenIssuerRecord(
            name, context.tenant(), trusted, List.of(keys), FakeAccess.NOW.toEpochMilli(), 1);
    Entry entry = new Entry(issuer, List.of("a warning"));
    issuers.put(name, entry);
    return Answer.of(new Changed<>(entry, IN_FORCE));
  }

  @Override
  public Answer<Changed<IssuerName>> delete(RequestContext context, IssuerName name) {
    issuers.remove(name);
    return Answer.of(new Changed<>(name, IN_FORCE));
  }

  @Override
  public Answer<List<Entry>> all(RequestContext context) {
    return Answer.of(List.copyOf(issuers.values()));
  }
}
