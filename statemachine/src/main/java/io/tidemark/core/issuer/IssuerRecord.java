package io.tidemark.core.issuer;

import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The lease of one issuer process. Several processes may have the same name.
 *
 * @param processNonce the secret by which the process proves that the incarnation is its own
 * @param epoch the cluster's epoch at registration; a restore therefore ends all leases
 * @param registeredMillis replicated time
 * @param leaseEndMillis served time, which advances by at most a minute during a loss of quorum
 */
public record IssuerRecord(
    NodeName name,
    String processNonce,
    String httpAddress,
    String zone,
    String version,
    long epoch,
    long registeredMillis,
    long leaseEndMillis) {
  /** Where these records are stored. */
  public static final TableId<IncarnationNumber, IssuerRecord> TABLE =
      new TableId<>("issuers", 56, FeatureLevel.ISSUERS, 2_500);

  /** How long a lease lasts after its registration or renewal. */
  public static final long LEASE_MILLIS = 300_000;

  /** The longest time for which an issuer may rely on a confirmation. */
  public static final long HOLD_MILLIS_MAX = 60_000;

  /**
   * How much of a lease must remain for a confirmation. This covers the confirmation itself, and
   * two one-minute steps of served time: after a loss of quorum it catches up in one step, or in
   * two if a voter's clock is slow. So an issuer has stopped issuing by the time that it is no
   * longer listed.
   */
  private static final long CONFIRMABLE_MILLIS_MIN = HOLD_MILLIS_MAX + 2 * 60_000;

  /** Returns the issuers whose leases have not expired, by incarnation. */
  public static SortedMap<IncarnationNumber, IssuerRecord> live(View view) {
    SortedMap<IncarnationNumber, IssuerRecord> live = new TreeMap<>();
    long epoch = view.cluster().epoch();
    long served = AgeRecord.servedMillis(view);
    view.table(TABLE)
        .scanAll((number, issuer) -> {
          if (issuer.isLive(epoch, served)) {
            live.put(number, issuer);
          }
          return true;
        });
    return live;
  }

  /** Returns how long the lease still lasts, or 0 if it has expired. */
  public long leaseLeftMillis(View view) {
    long served = AgeRecord.servedMillis(view);
    return isLive(view.cluster().epoch(), served) ? leaseEndMillis - served : 0;
  }

  /** Returns whether the lease outlasts a confirmation that is granted in this state. */
  public boolean mayConfirm(View view) {
    return leaseLeftMillis(view) >= CONFIRMABLE_MILLIS_MIN;
  }

  boolean isLive(long currentEpoch, long servedMillis) {
    return epoch == currentEpoch && servedMillis < leaseEndMillis;
  }

  IssuerRecord renewed(long servedMillis) {
    return new IssuerRecord(
        name,
        processNonce,
        httpAddress,
        zone,
        version,
        epoch,
        registeredMillis,
        servedMillis + LEASE_MILLIS);
  }

  @Override
  public String toString() {
    return "IssuerRecord[%s until %d]".formatted(name, leaseEndMillis);
  }
}
