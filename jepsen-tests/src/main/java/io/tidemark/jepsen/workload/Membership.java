package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Members;
import io.tidemark.jepsen.checker.Rising;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.db.Db;
import io.tidemark.jepsen.db.Node;
import io.tidemark.jepsen.nemesis.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node is repeatedly added and removed, while clients of the other nodes request monotonic values
 * and the member list.
 */
final class Membership implements Workload {
  private static final String LINE = "m-members";
  private static final List<Rule> NAMESPACES =
      List.of(new Rule(LINE, "{\"kind\":\"sequence\",\"mode\":\"monotonic\"}"));
  private static final String PATH = "/v1/cluster/members";

  /** Needs of faults that change the membership themselves or conflict with the extra node. */
  private static final Set<Fault.Need> UNSUPPORTED =
      Set.of(
          Fault.Need.REJOIN,
          Fault.Need.UNCACHED_HISTORY,
          Fault.Need.SPARE,
          Fault.Need.RESTORE,
          Fault.Need.REWIND,
          Fault.Need.HOLD,
          Fault.Need.DISKS);

  /** Status 202 would mean that the change is still in progress. */
  private static final int DONE = 200;

  private static final Duration HALTED_MAX = Duration.ofSeconds(10);

  /** Whether the next change adds the node. Only the operator uses this. */
  private boolean joins;

  @Override
  public String name() {
    return "membership";
  }

  @Override
  public List<Rule> namespaces() {
    return NAMESPACES;
  }

  @Override
  public int spares() {
    return 1;
  }

  @Override
  public boolean supports(Fault.Need need) {
    return !UNSUPPORTED.contains(need);
  }

  @Override
  public void step(Session session) {
    if (session.random().nextInt(3) > 0) {
      Calls.generate(session, LINE, 1);
      return;
    }
    session.call(
        "members",
        Calls.object(),
        client -> client.get("/v1/cluster"),
        reply -> reply.isOk() ? names(reply.body()) : null);
  }

  private static ObjectNode names(JsonNode cluster) {
    ObjectNode value = Calls.object();
    cluster
        .path("members")
        .forEach(member -> value.withArray("names").add(member.path("name").asString()));
    return value;
  }

  /**
   * Adds the node if it is not a member and removes it otherwise, retrying until that completes.
   */
  @Override
  public Operator operator() {
    return (db, session) -> {
      Node spare = db.spares().getFirst();
      if (!spare.isAlive()) {
        db.startJoining(spare);
        joins = true;
      }
      if (joins) {
        add(session, spare);
      } else {
        remove(session, spare);
      }
    };
  }

  private void add(Session session, Node spare) {
    ObjectNode request = Calls.object().put("name", spare.name());
    ObjectNode body = request.deepCopy().put("raft_address", spare.raftAddress());
    CallResult added =
        session.call(
            "add-member",
            request,
            client -> client.post(PATH, body.toString()),
            reply -> done(reply, request));
    joins = added.status() != DONE;
  }

  private static void remove(Session session, Node spare) {
    ObjectNode request = Calls.object().put("name", spare.name());
    CallResult removed =
        session.call(
            "remove-member",
            request,
            client -> client.delete(PATH + "/" + spare.name()),
            reply -> done(reply, request));
    if (isOut(removed)) {
      // The node halts when it learns of its removal. Its data is no longer needed.
      Db.await(HALTED_MAX, () -> !spare.isAlive());
      spare.kill();
      spare.wipe();
    }
  }

  private static boolean isOut(CallResult reply) {
    return reply.status() == 200 || reply.body().path("code").asString().equals("member_not_found");
  }

  private static @Nullable JsonNode done(CallResult reply, JsonNode request) {
    return reply.status() == DONE ? request : null;
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), Rising.monotonic("m-"), new Members());
  }
}
