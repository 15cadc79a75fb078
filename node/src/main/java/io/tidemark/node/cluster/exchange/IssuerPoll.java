package io.tidemark.node.cluster.exchange;

import io.tidemark.core.state.TableId;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An issuer's linearizable read: what has changed since its last one, and the rows that it lacks.
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are only transported, never compared.
public final class IssuerPoll {
  /** The {@code sinceIndex} of an issuer that has nothing yet. */
  public static final long FIRST = -1;

  /** How many namespaces, and how many keys that it doesn't have yet, an issuer may request. */
  public static final int MISSING_MAX = 1_000;

  private IssuerPoll() {}

  /**
   * @param sinceIndex the index of the last response that the issuer has applied
   * @param namespaces the encoded keys of the namespaces to return
   * @param keys the ids of the API keys to return
   * @param withAccess whether to return the access settings. The issuer then lists every cached API
   *     key that it will keep
   * @param acceptsChanges whether the issuer can apply an {@link Access} that has only changes.
   *     Older versions neither send nor read this
   * @param timeoutMillis how long the sender waits for the response
   */
  public record Request(
      long incarnation,
      String processNonce,
      long sinceIndex,
      List<byte[]> namespaces,
      List<String> keys,
      boolean withAccess,
      boolean acceptsChanges,
      long timeoutMillis) {}

  /**
   * @param update null unless the verdict is {@link Verdict#CONFIRMED}
   */
  public record Response(Verdict verdict, @Nullable Update update, String detail) {
    /** Returns a response that confirms nothing. */
    public static Response of(Verdict verdict, String detail) {
      return new Response(verdict, null, detail);
    }
  }

  /** What the issuer must do next. */
  public enum Verdict {
    /** Apply the update. The state is then confirmed. */
    CONFIRMED,
    /** Access has changed: poll again, with {@code withAccess}. */
    ACCESS_CHANGED,
    /** Renew the lease, which would not outlast a confirmation. */
    RENEW,
    /** Exit, because the lease has ended. */
    EXPIRED,
    /** Try another voter, because this one reached no quorum. */
    UNREACHABLE
  }

  /**
   * @param index the update includes every change up to this log index
   * @param gap whether the voter doesn't know all changes since the issuer's index, so that any
   *     rule or mark may have changed
   * @param cluster the encoded cluster record
   * @param holdMillisMax how long the voter tells clients that a change may take
   * @param changed the namespaces whose rules or marks have changed
   * @param namespaces the requested ones
   * @param access null unless it was requested or has changed
   */
  public record Update(
      long term,
      long index,
      boolean gap,
      byte[] cluster,
      long holdMillisMax,
      List<Row> changed,
      List<Row> namespaces,
      List<Row> keys,
      @Nullable Access access) {}

  /**
   * The access settings.
   *
   * @param tenants all if {@code changedKeys} is null, and otherwise those that have changed
   * @param changedKeys the API keys that have changed; null if any may have
   */
  public record Access(
      List<Row> settings,
      List<Row> tenants,
      List<Row> signingKeys,
      List<Row> tokenIssuers,
      @Nullable List<Row> changedKeys,
      boolean hasDeletedTenants) {}

  /**
   * A row in the encoding of the stores.
   *
   * @param value null if there is no such row
   */
  public record Row(byte[] key, byte @Nullable [] value) {
    /** Encodes a row. */
    public static <K extends Comparable<? super K>, V> Row of(
        TableId<K, V> table, K key, @Nullable V value) {
      TableEncoding<K, V> encoding = Schema.CURRENT.encodingOf(table);
      return new Row(encoding.encodeKey(key), value == null ? null : encoding.encode(value));
    }

    /** Decodes the key. */
    public <K extends Comparable<? super K>> K keyIn(TableId<K, ?> table) {
      return Schema.CURRENT.encodingOf(table).decodeKey(key);
    }

    /** Decodes the value. */
    public <K extends Comparable<? super K>, V> Optional<V> valueIn(TableId<K, V> table) {
      return Optional.ofNullable(value).map(Schema.CURRENT.encodingOf(table)::decode);
    }
  }
}
