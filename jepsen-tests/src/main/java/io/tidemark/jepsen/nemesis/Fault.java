package io.tidemark.jepsen.nemesis;

import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A fault that can be injected into a cluster.
 *
 * @param name the name on the command line
 * @param need what the cluster setup must provide
 * @param blow injects the fault and returns how to heal it
 */
public record Fault(String name, Need need, Injector blow) {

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
    /** A node that is not in the cluster. */
    SPARE,
    /** A record of what the nodes have fsynced. */
    POWER,
    /** Five nodes that form the cluster. */
    FIVE,
    /** A workload that tolerates namespace rules being rolled back to a backup. */
    REWIND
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
   * @param hurt the affected nodes, which may fail requests until the cluster has recovered
   * @param lasts how long the fault stays active
   * @param heal removes the cause; dead nodes are restarted afterwards
   * @param damage damage to the affected nodes' files, which may prevent a start; null for none
   * @param told further details for the history
   */
  public record Injection(
      List<Node> hurt,
      Duration lasts,
      Runnable heal,
      @Nullable Damage damage,
      Map<String, String> told) {

    /** The detail that is {@code false} if the fault missed its moment and so proves nothing. */
    public static final String STRUCK = "struck";

    public Injection {
      hurt = List.copyOf(hurt);
      told = Map.copyOf(told);
    }

    static Injection of(List<Node> hurt, Duration lasts, Runnable heal) {
      return new Injection(hurt, lasts, heal, null, Map.of());
    }

    /** Describes a fault that changed files. */
    static Injection ofFiles(Node hurt, Duration lasts, Runnable heal, Damage damage) {
      return new Injection(List.of(hurt), lasts, heal, damage, Map.of());
    }

    /** Returns a copy with an additional detail. */
    Injection withDetail(String name, Object what) {
      Map<String, String> more = new TreeMap<>(told);
      more.put(name, what.toString());
      return new Injection(hurt, lasts, heal, damage, more);
    }

    /** The healing step for faults that only need dead nodes restarted. */
    static void nothing() {}

    static Injection of(Node hurt, Duration lasts, Runnable heal) {
      return of(List.of(hurt), lasts, heal);
    }
  }

  /**
   * Damage to a node's files.
   *
   * @param type the file type, for the corruption counts; null if it is not counted
   * @param cure repairs the files if the node refuses to start; null if the node must rejoin
   *     instead
   */
  public record Damage(@Nullable String type, @Nullable Runnable cure) {

    static final Damage WITHOUT_CURE = new Damage(null, null);
  }
}
