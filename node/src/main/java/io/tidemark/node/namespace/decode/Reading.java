package io.tidemark.node.namespace.decode;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.NodeName;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.template.PrintedId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One interpretation of an ID. */
public sealed interface Reading {

  /** Returns the ID kind of this interpretation. */
  Kind kind();

  /**
   * Wraps this interpretation in a {@link Respelled} if the input differs from the canonical ID.
   */
  default Reading of(String text, String id) {
    return text.equals(id) ? this : new Respelled(id, this);
  }

  /** Returns the interpretation without a {@link Respelled} around it. */
  default Reading meant() {
    return this instanceof Respelled respelled ? respelled.reading() : this;
  }

  /**
   * An interpretation of the normalized input rather than the literal one.
   *
   * @param id the canonical spelling
   */
  record Respelled(String id, Reading reading) implements Reading {

    @Override
    public Reading of(String text, String intermediate) {
      return reading.of(text, id);
    }

    @Override
    public Kind kind() {
      return reading.kind();
    }
  }

  /** An interpretation of an ID that the register knows as a document or a transaction. */
  record Owned(Owner owner, Reading reading) implements Reading {

    @Override
    public Kind kind() {
      return reading.kind();
    }
  }

  /**
   * A time-based ID that contains an incarnation number.
   *
   * @param counter the counter within the time unit
   * @param node the node of that incarnation, if the registry still has it
   * @param prefix the prefix of a {@code typeid}; may be the empty string
   * @param uuid the bits of a ULID or TypeID, written as a UUID
   */
  record Stamped(
      Kind kind,
      Instant time,
      IncarnationNumber incarnation,
      long counter,
      Optional<NodeName> node,
      Optional<String> prefix,
      Optional<String> uuid)
      implements Reading {}

  /**
   * A time-based ID that contains a worker number.
   *
   * @param counter the counter within the time unit
   * @param namespaces those whose layout it was read with; empty for the default layout
   * @param isClaimed whether the layout and the worker number may have been in use at that time
   * @param node the node that had the worker number at that time, if that is certain
   */
  record Snowflake(
      Kind kind,
      Instant time,
      int worker,
      long counter,
      List<NamespaceName> namespaces,
      boolean isClaimed,
      Optional<NodeName> node)
      implements Reading {

    /** A shorter snowflake is from the first hours of its epoch, or of a narrow layout. */
    public static final int DIGITS_USUAL_MIN = 12;

    /** Returns the namespace, if only one has the layout. */
    public Optional<NamespaceName> namespace() {
      return namespaces.size() == 1 ? Optional.of(namespaces.getFirst()) : Optional.empty();
    }
  }

  /**
   * An ID of the kind {@code timestamp}.
   *
   * @param counter the counter within the millisecond
   * @param namespaces those that may have issued it
   */
  record Timestamp(Instant time, long counter, List<NamespaceName> namespaces) implements Reading {

    static Timestamp of(long value, List<NamespaceName> namespaces) {
      return new Timestamp(
          Instant.ofEpochMilli(TimestampLayout.millis(value)),
          TimestampLayout.counter(value),
          namespaces);
    }

    @Override
    public Kind kind() {
      return Kind.TIMESTAMP;
    }

    /** Returns the namespace, if only one may have issued it. */
    public Optional<NamespaceName> namespace() {
      return namespaces.size() == 1 ? Optional.of(namespaces.getFirst()) : Optional.empty();
    }
  }

  /** A random ID, which contains no information. */
  record Random(Kind kind) implements Reading {}

  /**
   * A value of a number line.
   *
   * @param origin the reservation, if the registry still has it
   * @param printed the parts printed by the namespace's template; empty for a plain number
   */
  record Value(long value, Optional<Origin> origin, Optional<Printed> printed) implements Reading {

    @Override
    public Kind kind() {
      return Kind.SEQUENCE;
    }
  }

  /**
   * The reservation that a value came from.
   *
   * @param range the values that were reserved together
   * @param reserved the time of the reservation
   * @param node the node of that incarnation, if the registry still has it
   */
  record Origin(
      IdRange range, IncarnationNumber incarnation, Instant reserved, Optional<NodeName> node) {}

  /**
   * Whom an ID belongs to, and what became of it. Texts are empty if they don't apply.
   *
   * @param namespace empty for the id of a transaction
   * @param state {@code issued} or {@code cancelled} for a document; otherwise the state of the
   *     transaction
   * @param date the document's date
   * @param by the principal that issued or last changed it
   * @param stale whether no quorum confirmed that this is current
   */
  record Owner(
      Optional<NamespaceName> namespace,
      String ref,
      Optional<OfTransaction> transaction,
      String state,
      String series,
      String date,
      Instant issued,
      String by,
      boolean stale) {}

  /** A transaction and its state. */
  record OfTransaction(String id, TransactionState state) {}

  /**
   * An ID printed by a template.
   *
   * @param namespace the namespace of the template
   * @param id the parsed ID; if its check digits don't match, none of its parts can be trusted
   */
  record Printed(NamespaceName namespace, PrintedId id) {}
}
