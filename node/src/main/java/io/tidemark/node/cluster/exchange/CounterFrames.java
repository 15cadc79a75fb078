package io.tidemark.node.cluster.exchange;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterRequest.Read;
import io.tidemark.node.log.counter.CounterRequest.Release;
import io.tidemark.node.log.counter.CounterRequest.Skip;
import io.tidemark.node.log.counter.CounterRequest.Take;
import io.tidemark.node.log.counter.CounterResponse;
import io.tidemark.node.log.counter.CounterValues;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a {@link CounterStream}. Their fields are encoded by position, so a new one goes
 * at the end.
 */
public final class CounterFrames {

  /** Stands for the term of an issuer, of a leader that asks for terms, and of a silent peer. */
  public static final long NO_TERM = -1;

  /** Twice a full group with the longest names. It is decoded on an event loop. */
  static final int REQUEST_BYTES_MAX = 512 << 10;

  private CounterFrames() {}

  /**
   * A group of requests. One without any asks for a read index if it has a term, and otherwise only
   * for the addressee's term.
   *
   * @param id unique in its stream
   * @param term what the sender has read after closing the group
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Request(long id, long term, List<Item> items) {}

  /**
   * The first response to a group has the results that needed no reservation. Others follow singly.
   *
   * @param term the responder's, after the group arrived
   * @param readIndex -1 if it is unconfirmed; null if none was asked for, or if the responder runs
   *     1.4.0, which takes that request for one for its term
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Response(long id, long term, List<Result> results, @Nullable Long readIndex) {}

  enum Kind {
    TAKE,
    READ,
    RELEASE,
    /** A take that isn't {@linkplain Take#busy busy}. */
    QUIET_TAKE,
    SKIP,
    /** A take of timestamps. */
    STAMPED_TAKE;

    boolean isTake() {
      return this == TAKE || this == QUIET_TAKE || this == STAMPED_TAKE;
    }
  }

  /**
   * @param amount the count of a take, the target of a skip, or the limit of a release
   * @param periodStart also the stamp of a take of timestamps, which has no period
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Item(
      Kind kind,
      String tenant,
      String namespace,
      String label,
      long amount,
      long generation,
      long periodStart,
      long periodEnd) {

    static Item of(CounterRequest request) {
      return switch (request) {
        case Take take when take.isStamped() ->
            new Item(
                Kind.STAMPED_TAKE,
                take.namespace().tenant().value(),
                take.namespace().name().value(),
                take.label().value(),
                take.count(),
                take.generation(),
                take.stamp(),
                0);
        case Take take ->
            of(
                take.busy() ? Kind.TAKE : Kind.QUIET_TAKE,
                take,
                take.count(),
                take.generation(),
                take.period());
        case Read read -> of(Kind.READ, read, 0, 0, TimeWindow.EMPTY);
        case Skip skip -> of(Kind.SKIP, skip, skip.to(), 0, TimeWindow.EMPTY);
        case Release release -> of(Kind.RELEASE, release, release.limit(), 0, TimeWindow.EMPTY);
      };
    }

    private static Item of(
        Kind kind, CounterRequest request, long amount, long generation, TimeWindow period) {
      return new Item(
          kind,
          request.namespace().tenant().value(),
          request.namespace().name().value(),
          request.label().value(),
          amount,
          generation,
          period.startMillis(),
          period.endMillis());
    }

    /**
     * @throws IllegalArgumentException if a field is malformed
     */
    CounterRequest toRequest() {
      NamespaceKey key = new NamespaceKey(new TenantId(tenant), new NamespaceName(namespace));
      PeriodLabel line = new PeriodLabel(label);
      return switch (kind) {
        case TAKE, QUIET_TAKE ->
            new Take(
                key,
                line,
                generation,
                new TimeWindow(periodStart, periodEnd),
                amount,
                kind == Kind.TAKE);
        case STAMPED_TAKE -> Take.ofTimestamps(key, generation, amount, periodStart);
        case SKIP -> new Skip(key, line, amount);
        case READ -> new Read(key, line);
        case RELEASE -> new Release(key, line, amount);
      };
    }
  }

  /**
   * @param index the position of its request in the group
   * @param step 0 if the request was declined
   * @param reason the name of a {@link CounterReason}; null for the usual one, and from 1.4.0
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Result(
      int index,
      long first,
      long end,
      long step,
      long replicatedMillis,
      boolean mayFollowRaise,
      @Nullable String reason) {

    static Result of(int index, CounterResponse response) {
      String reason = response.reason() == CounterReason.HELD ? null : response.reason().name();
      if (response.values().isEmpty()) {
        return new Result(index, 0, 0, 0, 0, false, reason);
      }
      CounterValues values = response.values().get();
      IdRange range = values.range();
      return new Result(
          index,
          range.first(),
          range.end(),
          range.step(),
          values.replicatedMillis(),
          values.mayFollowRaise(),
          reason);
    }

    CounterResponse toResponse() {
      return step == 0
          ? CounterResponse.declined(reasonOr(CounterReason.CLOSED))
          : CounterResponse.served(
              new CounterValues(new IdRange(first, end, step), replicatedMillis, mayFollowRaise),
              reasonOr(CounterReason.HELD));
    }

    private CounterReason reasonOr(CounterReason usual) {
      return reason == null
          ? usual
          : Stream.of(CounterReason.values())
              .filter(known -> known.name().equals(reason))
              .findAny()
              .orElse(usual);
    }
  }
}
