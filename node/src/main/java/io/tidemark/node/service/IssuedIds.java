package io.tidemark.node.service;

import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The IDs of a request that was not served from memory.
 *
 * @param writer appends the IDs to a buffer
 * @param replayed whether they are replayed from an earlier request
 * @param until when the request's idempotency key expires; empty if it has none
 * @param cancelled whether the document of the request's ref was cancelled
 * @param warnings what the caller probably did not intend
 */
public record IssuedIds(
    Consumer<IdText> writer,
    boolean replayed,
    Optional<Instant> until,
    boolean cancelled,
    List<String> warnings) {

  /** Creates the IDs of anything but a cancelled document. */
  public IssuedIds(Consumer<IdText> writer, boolean replayed, Optional<Instant> until) {
    this(writer, replayed, until, false, List.of());
  }

  /** Returns a copy with one more warning. */
  public IssuedIds withWarning(String warning) {
    return new IssuedIds(
        writer,
        replayed,
        until,
        cancelled,
        Stream.concat(warnings.stream(), Stream.of(warning)).toList());
  }

  /** Returns the IDs as strings. */
  public List<String> ids() {
    IdText text = new IdText();
    writer.accept(text);
    return text.ids();
  }

  /** Returns the IDs of a request that is not idempotent. */
  public static IssuedIds of(Consumer<IdText> writer) {
    return new IssuedIds(writer, false, Optional.empty());
  }

  /** Returns the IDs of an idempotent request. */
  public static IssuedIds of(List<String> ids, boolean replayed, Optional<Instant> until) {
    return new IssuedIds(text -> text.addAll(ids), replayed, until);
  }

  /** Converts the result of a request that is not idempotent. */
  public static Result<IssuedIds> from(Result<List<String>> result) {
    return switch (result) {
      case Result.Success<List<String>>(var ids) -> Result.of(of(text -> text.addAll(ids)));
      case Result.Failure<List<String>>(var problem) -> Result.failure(problem);
    };
  }
}
