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

/** Holds one compensation, in the state of the last request, and one destination. */
final class FakeCompensations implements Compensations, Destinations {

  static final String ID = "cp_00112233445566778899aabb_1";

  private static final Instant TIME = Instant.parse("2026-12-22T10:00:00Z");

  private final Function<RequestContext, @Nullable Problem> denial;
  private CompensationStatus known =
      status(Phase.DEAD, new Compensation("https://a.example", "{}"), "");

  /** The filter of the last list request. */
  volatile @Nullable Phase listed;

  /** The secret of the last request. */
  volatile Optional<WebhookSecret> given = Optional.empty();

  FakeCompensations(Function<RequestContext, @Nullable Problem> denial) {
    this.denial = denial;
  }

  private static CompensationStatus status(Phase phase, Compensation call, String reason) {
    return new CompensationStatus(
        ID, "t1", 1, phase, call, 30, Optional.empty(), 503, reason, TIME, "", false);
  }

  private <T> Result<T> respond(RequestContext context, T value) {
    Problem problem = denial.apply(context);
    return problem == null ? Result.of(value) : Result.failure(problem);
  }

  private Result<CompensationStatus> store(RequestContext context, CompensationStatus now) {
    known = now;
    return respond(context, now);
  }

  /** The attempt that the last added compensation named. */
  volatile long attempt;

  @Override
  public Result<CompensationStatus> register(
      RequestContext context, String transaction, Compensation call, long named) {
    attempt = named;
    return store(context, status(Phase.REGISTERED, call, ""));
  }

  @Override
  public Result<CompensationStatus> get(RequestContext context, String id) {
    return respond(context, known);
  }

  @Override
  public Result<CompensationStatus> retry(RequestContext context, String id) {
    return store(context, status(Phase.PENDING, known.call(), ""));
  }

  @Override
  public Result<CompensationStatus> dismiss(RequestContext context, String id, String reason) {
    return store(context, status(Phase.DISMISSED, known.call(), reason));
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
    return respond(context, new Page(List.of(known), Optional.of(ID)));
  }

  private static Destination destination(NamespaceName name, String url) {
    return new Destination(name, url, TIME, Optional.empty());
  }

  @Override
  public Result<Put> put(
      RequestContext context, NamespaceName name, String url, Optional<WebhookSecret> secret) {
    given = secret;
    WebhookSecret now = secret.orElse(WebhookSecret.of(new byte[24]));
    return respond(context, new Put(destination(name, url), Optional.of(now), true));
  }

  @Override
  public Result<Put> rotate(RequestContext context, NamespaceName name) {
    WebhookSecret now = WebhookSecret.of(new byte[24]);
    return respond(
        context, new Put(destination(name, "https://a.example"), Optional.of(now), false));
  }

  @Override
  public Result<NamespaceName> delete(RequestContext context, NamespaceName name) {
    return respond(context, name);
  }

  @Override
  public Result<List<Destination>> all(RequestContext context) {
    return respond(
        context, List.of(destination(new NamespaceName("shop"), "https://shop.example/undo")));
  }
}
