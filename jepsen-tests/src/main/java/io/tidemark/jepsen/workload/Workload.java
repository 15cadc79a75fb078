package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.nemesis.Fault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What clients do and how it is checked. To add a workload, implement this and list it in {@link
 * Workloads}.
 */
public interface Workload {

  /** Returns the name used on the command line. */
  String name();

  /** Namespaces that must be there, with their rules. */
  List<Rule> namespaces();

  /** Makes the calls that must precede the first client and the first fault. */
  default void prepare(NodeClient client) {}

  /** Makes one call or a few, chosen with the session's random generator. */
  void step(Session session);

  /** Returns the variant that shares its clients with other workloads. */
  default Workload inMix() {
    return this;
  }

  /** Makes the final calls, after the last fault has healed and all clients have stopped. */
  default void finish(Session session) {}

  /** Returns whether the workload and its checkers support faults with this need. */
  default boolean supports(Fault.Need need) {
    return !need.restores();
  }

  /**
   * Returns whether authentication can stay enforced throughout. A restore invalidates all keys.
   */
  default boolean keepsKeys() {
    return true;
  }

  /** Returns whether the cluster archives. It starts in {@code sync}. */
  default boolean archives() {
    return false;
  }

  /** Returns the number of nodes that the workload adds and removes. */
  default int spares() {
    return 0;
  }

  /** Returns the task that runs repeatedly alongside the clients, or null. */
  default @Nullable Operator operator() {
    return null;
  }

  /** An administrative task. */
  @FunctionalInterface
  interface Operator {
    /**
     * Runs the task once.
     *
     * @param session records the operations under its own process number
     */
    void operate(Db db, Session session);
  }

  /** Creates the checkers for one run. */
  List<Checker> checkers();

  /**
   * A namespace.
   *
   * @param body as {@code PUT} takes it
   */
  record Rule(String name, String body) {}
}
