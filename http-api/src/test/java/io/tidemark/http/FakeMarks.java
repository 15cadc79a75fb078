package io.tidemark.http;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Marks;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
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
      RequestContext context,
      NamespaceName name,
      Optional<String> period,
      long to,
      @Nullable String key) {
    Problem denial = admit.apply(context);
    return denial == null ? Result.of(new Raised(1, to, key != null)) : Result.failure(denial);
  }
}
