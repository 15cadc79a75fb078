package io.tidemark.http;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.Documents;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A register whose pages a test supplies. */
final class FakeDocuments implements Documents {

  final List<Filter> filters = new CopyOnWriteArrayList<>();
  final List<String> reasons = new CopyOnWriteArrayList<>();

  /** The pages by number, from 0. A page token is a page's number. */
  volatile IntFunction<Result<Page>> pages = _ -> Result.of(new Page(List.of(), Optional.empty()));

  private final Consumer<RequestContext> called;
  private final Function<String, @Nullable String> idOfRef;

  FakeDocuments(Consumer<RequestContext> called, Function<String, @Nullable String> idOfRef) {
    this.called = called;
    this.idOfRef = idOfRef;
  }

  static Document document(String id, OptionalLong value, String ref, State state) {
    return new Document(
        id,
        value,
        ref,
        "",
        "",
        "",
        DocumentDate.parse("2026-12-18").orElseThrow(),
        state,
        Instant.parse("2026-12-18T12:00:00Z"),
        "");
  }

  @Override
  public Result<Document> find(RequestContext context, NamespaceName namespace, String ref) {
    return inState(context, ref, State.ISSUED);
  }

  @Override
  public Result<Page> list(
      RequestContext context,
      NamespaceName namespace,
      Filter filter,
      int limit,
      Optional<String> pageToken) {
    called.accept(context);
    filters.add(filter);
    return pages.apply(pageToken.map(Integer::parseInt).orElse(0));
  }

  @Override
  public Result<Document> cancel(
      RequestContext context, NamespaceName namespace, String ref, String reason) {
    reasons.add(reason);
    return inState(context, ref, State.CANCELLED);
  }

  @Override
  public Result<Boolean> erase(RequestContext context, NamespaceName namespace, String ref) {
    return find(context, namespace, ref) instanceof Result.Failure<Document>(Problem problem)
        ? Result.failure(problem)
        : Result.of(true);
  }

  private Result<Document> inState(RequestContext context, String ref, State state) {
    called.accept(context);
    String id = idOfRef.apply(ref);
    return id == null
        ? Result.failure(Problem.refused(Problem.Code.REF_NOT_FOUND, "no " + ref))
        : Result.of(document(id, OptionalLong.of(Long.parseLong(id)), ref, state));
  }
}
