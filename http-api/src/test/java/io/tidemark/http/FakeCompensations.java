package io.tidemark.http;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Destinations;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One compensation that stands as it was last asked for, and one destination. */
final class FakeCompensations implements Compensations, Destinations {

  static final String ID = "cp_00112233445566778899aabb_1";

  private static final Instant TIME = Instant.parse("2026-12-22T10:00:00Z");

  private final Function<RequestContext, @Nullable Problem> denial;
  private CompensationStatus known =
      standing(Phase.DEAD, new Compensation("https://a.example", "{}"), "");

  /** Which ones were asked for last. */
  volatile @Nullable Phase listed;

  /** The secret that was given last. */
  volatile Optional<WebhookSecret> given = Optional.empty();

  FakeCompensations(Function<RequestContext, @Nullable Problem> denial) {
    this.denial = denial;
  }

  private static CompensationStatus standing(Phase phase, Compensation call, String reason) {
    return new CompensationStatus(
        ID, "t1", 1, phase, call, 30, Optional.empty(), 503, reason, TIME, "", false);
  }

  private <T> Result<T> answer(RequestContext context, T value) {
    Problem problem = denial.apply(context);
    return problem == null ? Result.of(value) : Result.failure(problem);
  }

  private Result<CompensationStatus> stands(RequestContext context, CompensationStatus now) {
    known = now;
    return answer(context, now);
  }

  /** The attempt that the last added compensation named. */
  volatile long attempt;

  @Override
  public Result<CompensationStatus> register(
      RequestContext context, String transaction, Compensation call, long named) {
    attempt = named;
    return stands(context, standing(Phase.REGISTERED, call, ""));
  }

  @Override
  public Result<CompensationStatus> get(RequestContext context, String id) {
    return answer(context, known);
  }

  @Override
  public Result<CompensationStatus> retry(RequestContext context, String id) {
    return stands(context, standing(Phase.PENDING, known.call(), ""));
  }

  @Override
  public Result<CompensationStatus> dismiss(RequestContext context, String id, String reason) {
    return stands(context, standing(Phase.DISMISSED, known.call(), reason));
  }

  @Override
  public Result<List<NamespaceName>> namespaces(RequestContext context, String id) {
    return Result.of(List.of(new NamespaceName("invoices")));
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      @Nullable Phase phase,
      @Nullable String transaction,
      int limit,
      Optional<String> pageToken) {
    listed = phase;
    return answer(context, new Page(List.of(known), Optional.of(ID)));
  }

  private static Destination destination(NamespaceName name, String url) {
    return new Destination(name, url, TIME, Optional.empty());
  }

  @Override
  public Result<Put> put(
      RequestContext context, NamespaceName name, String url, Optional<WebhookSecret> secret) {
    given = secret;
    WebhookSecret now = secret.orElse(WebhookSecret.of(new byte[24]));
    return answer(context, new Put(destination(name, url), Optional.of(now), true));
  }

  @Override
  public Result<Put> rotate(RequestContext context, NamespaceName name) {
    WebhookSecret now = WebhookSecret.of(new byte[24]);
    return answer(
        context, new Put(destination(name, "https://a.example"), Optional.of(now), false));
  }

  @Override
  public Result<NamespaceName> delete(RequestContext context, NamespaceName name) {
    return answer(context, name);
  }

  @Override
  public Result<List<Destination>> all(RequestContext context) {
    return answer(
        context, List.of(destination(new NamespaceName("shop"), "https://shop.example/undo")));
  }
}
