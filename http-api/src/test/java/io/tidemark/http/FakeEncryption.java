package io.tidemark.http;

import io.tidemark.core.encryption.WrappedKey;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.peer.KeyReport;
import io.tidemark.node.service.Encryption;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reports one member that is done and one that is down, and remembers the last rotation. */
final class FakeEncryption implements Encryption {

  private static final WrappedKey KEY =
      new WrappedKey("a".repeat(16), "d".repeat(16), "0".repeat(80));

  private final Function<RequestContext, @Nullable Problem> denial;
  volatile String rotation = "";

  FakeEncryption(Function<RequestContext, @Nullable Problem> denial) {
    this.denial = denial;
  }

  @Override
  public Result<Status> status(RequestContext context) {
    Problem problem = denial.apply(context);
    KeyReport done =
        new KeyReport(KEY, List.of(KEY), false, "", List.of(KEY.masterKeyId()), "", 0, 0, 0);
    List<MemberKeys> members =
        List.of(new MemberKeys(new NodeName("n1"), done), new MemberKeys(new NodeName("n2"), null));
    return problem == null ? Result.of(new Status(KEY, members)) : Result.failure(problem);
  }

  @Override
  public Result<Status> enable(RequestContext context) {
    return status(context);
  }

  @Override
  public Result<Status> rotate(RequestContext context, KeyKind kind, @Nullable String replaces) {
    rotation = kind + " " + replaces;
    return status(context);
  }
}
