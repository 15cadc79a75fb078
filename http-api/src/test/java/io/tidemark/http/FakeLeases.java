package io.tidemark.http;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.node.service.Leases;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Holds one lease, which goes to the latest caller. */
final class FakeLeases implements Leases {

  private final Function<RequestContext, @Nullable Problem> denial;
  private Optional<Held> held = Optional.empty();

  FakeLeases(Function<RequestContext, @Nullable Problem> denial) {
    this.denial = denial;
  }

  private <T> Result<T> respond(RequestContext context, T value) {
    Problem problem = denial.apply(context);
    return problem == null ? Result.of(value) : Result.failure(problem);
  }

  @Override
  public Result<Held> acquire(
      RequestContext context, NamespaceName lease, String holder, Duration life) {
    Held now = new Held(holder, 42, life, false);
    held = Optional.of(now);
    return respond(context, now);
  }

  @Override
  public Result<Boolean> release(RequestContext context, NamespaceName lease, long token) {
    held = held.filter(now -> now.token() != token);
    return respond(context, true);
  }

  @Override
  public Result<Optional<Held>> holder(RequestContext context, NamespaceName lease) {
    return respond(context, held);
  }

  @Override
  public Result<Optional<Held>> watch(
      RequestContext context, NamespaceName lease, long token, Duration wait) {
    return respond(context, held.filter(now -> now.token() != token));
  }

  @Override
  public Result<WorkerNumber> claimNumber(
      RequestContext context,
      NamespaceName pool,
      String holder,
      int bits,
      Duration life,
      @Nullable WorkerRange workers) {
    Instant begin = Instant.parse("2026-12-21T10:00:00Z");
    return respond(
        context,
        new WorkerNumber(workers == null ? 7 : workers.first(), begin, begin.plus(life), 43));
  }
}
