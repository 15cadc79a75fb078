package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A fault that can be injected into a cluster.
 *
 * @param name the name on the command line
 * @param need what the cluster setup must provide
 * @param injector injects the fault and returns how to heal it
 */
public record Fault(String name, Need need, Injector injector) {

  /** The namespace that faults with {@link Need#HOLD} put on hold. */
  public static final String HELD_NAMESPACE = "h-invoices";

  /** What a fault requires. */
  public enum Need {
    NOTHING,
    /** Clocks that can be changed. */
    CLOCKS,
    /** Peer addresses with host names that can be changed. */
    HOST_NAMES,
    /** A small file system for each node. */
    DISKS,
    /** No concurrent membership changes, because a node may have to rejoin. */
    REJOIN,
    /** A majority that starts without the latest entries. Each such outage lasts about a minute. */
    ROLLBACK,
    /**
     * As {@link #REJOIN}, and nodes that soon notice damage to their history: they cache none of
     * it, and scrub it right after a start.
     */
    UNCACHED_HISTORY,
    /** File I/O that can be delayed, an uncached history, and detailed monitoring. */
    SICK,
    /** As {@link #SICK}, and the first voter is in the preferred leader zone. */
    SICK_IN_ZONE,
    /** As {@link #SICK}, and a log of the default length, so that a lagging node gets entries. */
    SICK_WITH_LONG_LOG,
    /** As {@link #SICK}, and a file system for each member that can be frozen. */
    SICK_ON_VOLUME,
    /** Both {@link #SICK} and {@link #ARCHIVE}. */
    SICK_WITH_ARCHIVE,
    /** As {@link #SICK}, and each node's liveness check and metrics are requested throughout. */
    OVERLOAD,
    /** A node that is not in the cluster. */
    SPARE,
    /** A record of what the nodes have fsynced. */
    POWER,
    /** Limits on a node's threads and memory, and so the pids controller of cgroup v1. */
    EXHAUSTION,
    /** A cluster that is encrypted, or will be. */
    ENCRYPTION,
    /** A cluster that is never encrypted. */
    NO_ENCRYPTION,
    /** An issuer. */
    ISSUERS,

    /** An issuer whose clock can be changed. */
    ISSUER_CLOCKS,

    /** Five nodes that form the cluster. */
    FIVE,
    /** An archive, and a workload that checks its promises. */
    ARCHIVE,
    /** A workload that tolerates a restore which loses no acknowledged change. */
    RESTORE,
    /** A workload that tolerates namespace rules being rolled back to a backup. */
    REWIND,
    /** As {@link #REWIND}, except that the books repair {@link Fault#HELD_NAMESPACE}. */
    HOLD;

    /** Returns whether the fault's victim is an issuer. */
    public boolean hitsIssuers() {
      return this == ISSUERS || this == ISSUER_CLOCKS;
    }

    /** Returns whether the fault leaves its victims half working. */
    public boolean sickens() {
      return this == SICK
          || this == SICK_IN_ZONE
          || this == SICK_WITH_LONG_LOG
          || this == SICK_ON_VOLUME
          || this == SICK_WITH_ARCHIVE
          || this == OVERLOAD;
    }

    /** Returns whether the cluster must archive. */
    public boolean archives() {
      return this == ARCHIVE || this == SICK_WITH_ARCHIVE;
    }

    /** Returns whether a plain backup is restored, which skips values and revokes all keys. */
    public boolean restores() {
      return this == RESTORE || this == REWIND || this == HOLD;
    }
  }

  /** Injects a fault. All randomness derives from the run's seed. */
  @FunctionalInterface
  public interface Injector {
    /** Injects the fault into a healthy cluster. */
    Injection inject(Db db, SplittableRandom random);
  }

  /**
   * An injected fault.
   *
   * @param affected the affected nodes, which may fail requests until the cluster has recovered
   * @param lasts how long the fault stays active
   * @param heal removes the cause; dead nodes are restarted afterwards
   * @param damage damage to the affected nodes' files, which may prevent a start; null for none
   * @param details further details for the history
   */
  public record Injection(
      List<Node> affected,
      Duration lasts,
      Runnable heal,
      @Nullable Damage damage,
      Map<String, String> details) {

    /** The detail that is {@code false} if the fault missed its moment and so proves nothing. */
    public static final String STRUCK = "struck";

    public Injection {
      affected = List.copyOf(affected);
      details = Map.copyOf(details);
    }

    static Injection of(List<Node> affected, Duration lasts, Runnable heal) {
      return new Injection(affected, lasts, heal, null, Map.of());
    }

    /** Describes a fault that changed files. */
    static Injection ofFiles(Node affected, Duration lasts, Runnable heal, Damage damage) {
      return new Injection(List.of(affected), lasts, heal, damage, Map.of());
    }

    /** Returns a copy with an additional detail. */
    Injection withDetail(String name, Object what) {
      Map<String, String> more = new TreeMap<>(details);
      more.put(name, what.toString());
      return new Injection(affected, lasts, heal, damage, more);
    }

    /** The healing step for faults that only need dead nodes restarted. */
    static void nothing() {}

    static Injection of(Node affected, Duration lasts, Runnable heal) {
      return of(List.of(affected), lasts, heal);
    }
  }

  /**
   * Damage to a node's files.
   *
   * @param type the file type, for the corruption counts; null if it is not counted
   * @param cure repairs the files if the node refuses to start; null if the node must rejoin
   *     instead
   * @param latent whether the node still has damage that doesn't prevent a start, but that it must
   *     find and halt for
   */
  public record Damage(@Nullable String type, @Nullable Runnable cure, BooleanSupplier latent) {

    Damage(@Nullable String type, @Nullable Runnable cure) {
      this(type, cure, () -> false);
    }

    static final Damage WITHOUT_CURE = new Damage(null, null);
  }
}
