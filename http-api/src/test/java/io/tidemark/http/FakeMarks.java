package io.tidemark.http;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Marks;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Moves marks without any state. */
final class FakeMarks implements Marks {

  private final Function<RequestContext, @Nullable Problem> admit;

  /** Creates an instance that passes each request to {@code admit}, which may reject it. */
  FakeMarks(Function<RequestContext, @Nullable Problem> admit) {
    this.admit = admit;
  }

  @Override
  public Result<Raised> raise(
      RequestContext context, NamespaceName name, Raise raise, @Nullable String key) {
    return admitted(context, new Raised(1, raise.to(), key != null));
  }

  @Override
  public Result<Moved> continueAfter(
      RequestContext context, NamespaceName name, String id, String reason) {
    return admitted(context, new Moved(1, endingWith(id)));
  }

  @Override
  public Result<Hold> hold(
      RequestContext context, NamespaceName name, int limit, Optional<String> pageToken) {
    return admitted(context, new Hold(true, List.of(endingWith("2026-0347")), pageToken));
  }

  @Override
  public Result<List<LineEnd>> resume(
      RequestContext context, NamespaceName name, List<String> after, boolean dryRun) {
    return admitted(context, after.stream().map(FakeMarks::endingWith).toList());
  }

  private static LineEnd endingWith(String id) {
    return new LineEnd(null, "2026", id, 348);
  }

  private <T> Result<T> admitted(RequestContext context, T value) {
    Problem denial = admit.apply(context);
    return denial == null ? Result.of(value) : Result.failure(denial);
  }
}
