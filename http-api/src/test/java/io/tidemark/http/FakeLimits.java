package io.tidemark.http;

import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.node.service.ClusterLimits;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reports fixed limits, and remembers the last change. */
final class FakeLimits implements ClusterLimits {

  private final Function<RequestContext, @Nullable Problem> denial;
  volatile LimitCommand.@Nullable SetLimits change;

  FakeLimits(Function<RequestContext, @Nullable Problem> denial) {
    this.denial = denial;
  }

  @Override
  public Result<Status> get(RequestContext context) {
    Problem problem = denial.apply(context);
    return problem == null
        ? Result.of(new Status(new HistoryLimits(10, 20, 30), 1, 2, 3))
        : Result.failure(problem);
  }

  @Override
  public Result<Status> set(RequestContext context, LimitCommand.SetLimits given) {
    change = given;
    return get(context);
  }
}
