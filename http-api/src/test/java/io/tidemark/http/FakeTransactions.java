package io.tidemark.http;

import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Gaps;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps transactions in a map. Every number is 17. */
final class FakeTransactions implements Transactions, Gaps {

  static final Instant TIME = Instant.parse("2026-12-21T10:00:00Z");

  static final long ATTEMPT = 1_797_847_200_000L;

  private final Function<RequestContext, @Nullable Problem> denial;
  private final Map<String, TransactionStatus> known = new TreeMap<>();

  /** The last request to open a transaction. */
  volatile @Nullable OpenRequest opening;

  /** Whether the last commit set {@code after_restore}. */
  volatile boolean afterRestore;

  /** The attempt that the last commit or void named. */
  volatile long attempt;

  volatile List<Gap> gaps = List.of();

  FakeTransactions(Function<RequestContext, @Nullable Problem> denial) {
    this.denial = denial;
  }

  private Result<TransactionStatus> store(
      RequestContext context, String id, TransactionState state, String reason) {
    Problem problem = denial.apply(context);
    if (problem != null) {
      return Result.failure(problem);
    }
    TransactionStatus before = known.get(id);
    OpenRequest request = opening;
    boolean committed = state == TransactionState.COMMITTED;
    List<Numbers> numbers =
        request == null
            ? List.of()
            : request.items().stream()
                .map(
                    item ->
                        new Numbers(
                            item.namespace(),
                            item.count(),
                            item.early(),
                            Optional.empty(),
                            item.early() || committed ? List.of("17") : List.of()))
                .toList();
    TransactionStatus now =
        new TransactionStatus(
            id,
            ATTEMPT,
            state,
            request == null ? "" : request.ref(),
            TIME,
            state == TransactionState.OPEN ? Optional.of(TIME.plusSeconds(900)) : Optional.empty(),
            state == TransactionState.OPEN ? Optional.empty() : Optional.of(TIME),
            reason,
            "",
            numbers,
            before != null && before.state() == state);
    known.put(id, now);
    return Result.of(now);
  }

  void clear() {
    known.clear();
  }

  @Override
  public Result<TransactionStatus> reserve(RequestContext context, OpenRequest request) {
    opening = request;
    String id =
        switch (request.name()) {
          case Name.Given(String given) -> given;
          case Name.ByKey(String key) -> "of-" + key;
          case Name.Generated _ -> "drawn";
        };
    return store(context, id, TransactionState.OPEN, "");
  }

  @Override
  public Result<TransactionStatus> commit(
      RequestContext context, String id, boolean sure, long named) {
    attempt = named;
    afterRestore = sure;
    return store(context, id, TransactionState.COMMITTED, "");
  }

  @Override
  public Result<TransactionStatus> annul(
      RequestContext context, String id, String reason, long named) {
    attempt = named;
    return store(context, id, TransactionState.VOIDED, reason);
  }

  @Override
  public Result<TransactionStatus> cancel(RequestContext context, String id, String reason) {
    return store(context, id, TransactionState.CANCELLED, reason);
  }

  @Override
  public Result<TransactionStatus> get(RequestContext context, String id) {
    return store(context, id, TransactionState.OPEN, "");
  }

  @Override
  public Result<List<NamespaceName>> namespaces(RequestContext context, String id) {
    TransactionStatus stored = known.get(id);
    return Result.of(
        stored == null ? List.of() : stored.numbers().stream().map(Numbers::namespace).toList());
  }

  @Override
  public Result<Transactions.Page> list(
      RequestContext context,
      @Nullable TransactionState state,
      @Nullable NamespaceName namespace,
      int limit,
      Optional<String> pageToken) {
    Problem problem = denial.apply(context);
    return problem == null
        ? Result.of(new Transactions.Page(List.copyOf(known.values()), Optional.empty()))
        : Result.failure(problem);
  }

  @Override
  public Result<Report> report(
      RequestContext context,
      NamespaceName namespace,
      Optional<String> period,
      Optional<String> series,
      int limit,
      Optional<String> pageToken) {
    Problem problem = denial.apply(context);
    return problem == null
        ? Result.of(new Report(period, 20, 3, 0, true, gaps, Optional.empty()))
        : Result.failure(problem);
  }
}
