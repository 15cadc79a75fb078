package io.tidemark.tools.cluster.change;

import io.tidemark.tools.CommandRun;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Prepares the nodes for a {@link Change}, and runs its command. */
final class Operator {

  private final LocalCluster cluster;
  private final Change change;

  /** The members that the change must lead to. */
  final List<Machine> voters;

  final List<Machine> listeners = new ArrayList<>();

  /** The node that joins or is promoted; null if there is none. */
  @Nullable Machine newcomer;

  /** The node that leaves; null if there is none. */
  @Nullable Machine leaver;

  private volatile String command;

  Operator(LocalCluster cluster, Change change) {
    this.cluster = cluster;
    this.change = change;
    this.voters = new ArrayList<>(cluster.founders());
    this.command = prepare(cluster.awaitLeader());
  }

  private String prepare(Machine leader) {
    Machine follower = voters.get((voters.indexOf(leader) + 1) % voters.size());
    if (change.lacksAVoter()) {
      follower.crash();
    }
    return switch (change) {
      case ADD -> "member add " + join(voters, empty());
      case ADD_LISTENER -> "member add --listener " + join(listeners, empty());
      case ADD_BESIDE_LISTENER -> {
        cluster.complete("member add --listener " + join(listeners, empty()));
        yield "member add " + join(voters, empty());
      }
      case PROMOTE -> {
        cluster.complete("member add --listener " + join(voters, empty()));
        yield "member promote " + newcomer;
      }
      case REMOVE -> "member remove --yes " + leave(follower);
      case REMOVE_LEADER -> "member remove --yes " + leave(leader);
      case REPLACE_LEADER -> replace(leader);
      case REPLACE_DEAD -> replace(follower);
      case REJOIN -> {
        leave(follower);
        join(voters, follower.set("data_dir", cluster.newDirectory()).set("join", "existing"));
        yield "member rejoin --yes " + follower;
      }
      case MOVE ->
          "member move " + join(voters, cluster.newMachine(leave(follower)).set("move", "node"));
      case RECONCILE -> {
        leave(leader);
        join(voters, empty());
        yield "cluster reconcile --voters " + LocalCluster.peers(voters);
      }
    };
  }

  private String replace(Machine old) {
    return "member replace --yes %s %s".formatted(leave(old), join(voters, empty()));
  }

  private Machine empty() {
    return cluster.newMachine().set("join", "existing");
  }

  /** Starts the newcomer, and returns its name and address. */
  private String join(List<Machine> role, Machine machine) {
    newcomer = cluster.startWaiting(machine);
    role.add(machine);
    return machine + " " + machine.raftAddress();
  }

  private String leave(Machine machine) {
    leaver = machine;
    voters.remove(machine);
    return machine.name();
  }

  /** Runs the command, and returns whether it succeeded. */
  boolean run() {
    CommandRun run =
        cluster.run(command + (change == Change.RECONCILE ? " --timeout" : " --wait") + " 20s");
    // Once the old member is removed, a rejoin names the command that continues it.
    if (change == Change.REJOIN && (run.out() + run.err()).contains("tidemark member add")) {
      command = "member add %s %s".formatted(newcomer, newcomer.raftAddress());
    }
    return run.exit() == 0;
  }
}
