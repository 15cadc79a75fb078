package io.tidemark.node.operate.traffic;

import io.tidemark.clock.Ticker;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic.Share;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.IssuedIds;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Feeds the requests of every protocol to a {@link TrafficSketch}, including refused ones. */
public record SampledIssuing(IdIssuing issuing, TrafficSketch sketch, Ticker ticker)
    implements IdIssuing {

  private static final long NO_WAIT = -1;

  @Override
  public @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text) {
    Result<IdText> result = issuing.tryIssue(request, text);
    int weight = result == null ? 0 : sketch.sample(request.count());
    if (weight > 0) {
      add(request, weight, result instanceof Result.Success, NO_WAIT);
    }
    return result;
  }

  @Override
  public CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking) {
    int weight = sketch.sample(request.count());
    if (weight == 0) {
      return issuing.issue(request, blocking);
    }
    long begun = ticker.nanos();
    return issuing
        .issue(request, blocking)
        .whenComplete((result, _) ->
            add(request, weight, result instanceof Result.Success, ticker.nanos() - begun));
  }

  private void add(IssueRequest request, long weight, boolean succeeded, long waitNanos) {
    RequestContext context = request.context();
    Caller caller = context.progress().callerOr(context.caller());
    if (caller.isAnonymous() && !caller.open()) {
      return; // It belongs to no tenant, and must not be able to push out those that do.
    }
    boolean waited = waitNanos != NO_WAIT;
    sketch.add(
        new Share(
            caller.tenant().value(),
            nameOf(request.source()),
            weight,
            succeeded ? weight * request.count() : 0,
            succeeded ? 0 : weight,
            succeeded && !waited ? weight : 0,
            waited ? weight : 0,
            waited ? weight * (waitNanos / 1_000) : 0),
        caller.principal().text());
  }

  private static String nameOf(Source source) {
    return switch (source) {
      case Source.OfNamespace(var name) -> name.value();
      case Source.OfKind(var kind) -> RecentTraffic.KIND + kind.name().toLowerCase(Locale.ROOT);
    };
  }
}
