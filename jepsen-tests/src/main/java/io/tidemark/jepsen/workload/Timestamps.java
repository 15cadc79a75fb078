package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Rising;
import io.tidemark.jepsen.checker.TrueTime;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.nemesis.Fault;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Clients request and read namespaces of the kind {@code timestamp} on all nodes. */
final class Timestamps implements Workload {

  /** Each request needs a quorum, as for the other lines that begin with {@code m-}. */
  private static final String PREFIX = "m-time-";

  private static final String BUSY = PREFIX + "busy";

  /** The leader's range has usually ended before its next request. */
  private static final String QUIET = PREFIX + "quiet";

  private static final int[] COUNTS = {1, 1, 1, 1, 1, 1, 10, 100};

  @Override
  public String name() {
    return "timestamp";
  }

  @Override
  public List<Rule> namespaces() {
    return Stream.of(BUSY, QUIET).map(name -> new Rule(name, "{\"kind\":\"timestamp\"}")).toList();
  }

  @Override
  public void step(Session session) {
    SplittableRandom random = session.random();
    String line = random.nextInt(200) == 0 ? QUIET : BUSY;
    int choice = random.nextInt(200);
    if (choice == 0) {
      Calls.generate(session, line, 10_000);
    } else if (choice < 10) {
      Calls.generateWithNewRef(session, line);
    } else if (choice < 30) {
      read(session, line);
    } else {
      Calls.generate(session, line, COUNTS[random.nextInt(COUNTS.length)]);
    }
  }

  private static void read(Session session, String line) {
    session.call(
        Rising.NEXT,
        Calls.object().put("line", line),
        client -> client.get("/v1/namespaces/%s/counter".formatted(line)),
        reply ->
            reply.isOk()
                ? Calls.object().put("line", line).put("next", reply.body().path("next").asLong())
                : null);
  }

  @Override
  public boolean supports(Fault.Need need) {
    return true; // This includes a restore that rolls the marks back to a backup.
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), Rising.monotonic(PREFIX), new TrueTime(PREFIX));
  }
}
