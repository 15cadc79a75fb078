package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The catalog of workloads. Add new ones here. */
public final class Workloads {
  /** All of them at once. */
  public static final String ALL = "all";

  private static final List<Supplier<Workload>> SINGLE =
      List.of(
          UniqueIds::new,
          Monotonic::new,
          Namespaces::new,
          Ranges::new,
          ApiKeys::new,
          Documents::ofAllKinds,
          Leases::new);

  /** Workloads that repeat part of another, or whose operator needs the cluster to itself. */
  private static final List<Supplier<Workload>> SEPARATE =
      List.of(
          Documents::ofRefs,
          Timestamps::new,
          Holds::new,
          Changes::new,
          Membership::new,
          BackupRestore::new,
          Orders::new,
          Receipts::new,
          Workloads::archive);

  private Workloads() {}

  /** Combines the workloads whose checkers can follow a cluster to its successor. */
  private static Workload archive() {
    return new Mixed(
        "archive",
        List.of(
            new UniqueIds(),
            new Monotonic(),
            Documents.ofAllKinds(),
            new Leases(),
            new Receipts()));
  }

  public static List<String> names() {
    List<String> names =
        new ArrayList<>(
            Stream.concat(SINGLE.stream(), SEPARATE.stream()).map(w -> w.get().name()).toList());
    names.add(ALL);
    return names;
  }

  /**
   * Creates a workload for one run.
   *
   * @throws IllegalArgumentException if there is none of that name
   */
  public static Workload of(String name) {
    if (name.equals(ALL)) {
      return new Mixed(ALL, SINGLE.stream().map(Supplier::get).toList());
    }
    return Stream.concat(SINGLE.stream(), SEPARATE.stream())
        .map(Supplier::get)
        .filter(workload -> workload.name().equals(name))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unknown workload %s; available workloads: %s"
                    .formatted(name, String.join(", ", names()))));
  }

  /** Several workloads in turn, each checked by its own checkers. */
  private record Mixed(String name, List<Workload> workloads) implements Workload {

    Mixed {
      workloads = workloads.stream().map(Workload::inMix).toList();
    }

    @Override
    public boolean archives() {
      return workloads.stream().anyMatch(Workload::archives);
    }

    @Override
    public List<Rule> namespaces() {
      return workloads.stream().flatMap(workload -> workload.namespaces().stream()).toList();
    }

    @Override
    public void step(Session session) {
      workloads.get(session.random().nextInt(workloads.size())).step(session);
    }

    @Override
    public Operator operator() {
      List<Operator> operators =
          workloads.stream().flatMap(workload -> Stream.ofNullable(workload.operator())).toList();
      return (db, session) -> operators.forEach(operator -> operator.operate(db, session));
    }

    @Override
    public void finish(Session session) {
      workloads.forEach(workload -> workload.finish(session));
    }

    @Override
    public List<Checker> checkers() {
      Map<String, Checker> byName = new LinkedHashMap<>();
      for (Workload workload : workloads) {
        workload.checkers().forEach(checker -> byName.put(checker.name(), checker));
      }
      return List.copyOf(byName.values());
    }
  }
}
