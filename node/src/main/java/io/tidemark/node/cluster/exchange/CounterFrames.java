package io.tidemark.node.cluster.exchange;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.node.log.counter.CounterRequest;
import io.tidemark.node.log.counter.CounterRequest.Read;
import io.tidemark.node.log.counter.CounterRequest.Release;
import io.tidemark.node.log.counter.CounterRequest.Take;
import io.tidemark.node.log.counter.CounterValues;
import java.util.List;
import java.util.Optional;

/**
 * The messages of a {@link CounterStream}. Their fields are encoded by position, so a new one goes
 * at the end.
 */
public final class CounterFrames {

  /** The term of a sender that has no vote. */
  public static final long NO_TERM = -1;

  /** Twice a full group with the longest names. It is decoded on an event loop. */
  static final int REQUEST_BYTES_MAX = 512 << 10;

  private CounterFrames() {}

  /**
   * A group of requests. One without any only asks for the addressee's term.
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
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Response(long id, long term, List<Result> results) {}

  enum Kind {
    TAKE,
    READ,
    RELEASE
  }

  /**
   * @param amount the count of a take, or the limit of a release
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
        case Take take -> of(Kind.TAKE, take, take.count(), take.generation(), take.period());
        case Read read -> of(Kind.READ, read, 0, 0, TimeWindow.EMPTY);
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
        case TAKE ->
            new Take(key, line, generation, new TimeWindow(periodStart, periodEnd), amount);
        case READ -> new Read(key, line);
        case RELEASE -> new Release(key, line, amount);
      };
    }
  }

  /**
   * @param index the position of its request in the group
   * @param step 0 if the request was declined
   */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Result(int index, long first, long end, long step, long replicatedMillis) {

    static Result of(int index, Optional<CounterValues> response) {
      if (response.isEmpty()) {
        return new Result(index, 0, 0, 0, 0);
      }
      IdRange range = response.get().range();
      return new Result(
          index, range.first(), range.end(), range.step(), response.get().replicatedMillis());
    }

    Optional<CounterValues> toResponse() {
      return step == 0
          ? Optional.empty()
          : Optional.of(new CounterValues(new IdRange(first, end, step), replicatedMillis));
    }
  }
}
