package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Rising;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.nemesis.Fault;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients use and read {@code monotonic} sequences on all nodes concurrently, over HTTP and Redis.
 * Refs and raises move the marks of all but one. A line is exact for minutes after a move, so they
 * go to the next line every few seconds, which is then likely to have a range.
 */
final class Monotonic implements Workload {
  private static final String PREFIX = "m-";
  private static final String RULE = "{\"kind\":\"sequence\",\"mode\":\"monotonic\"}";
  private static final String BUSY = PREFIX + "one";
  private static final int MOVED_LINES = 30;
  private static final int LINE_SECONDS = 4;
  private static final List<Rule> NAMESPACES =
      Stream.concat(Stream.of(BUSY), IntStream.range(0, MOVED_LINES).mapToObj(Monotonic::moved))
          .map(line -> new Rule(line, RULE))
          .toList();
  private static final int COUNT_MAX = 20;

  @Override
  public String name() {
    return "monotonic";
  }

  @Override
  public List<Rule> namespaces() {
    return NAMESPACES;
  }

  @Override
  public void step(Session session) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
    String line = session.random().nextInt(3) == 0 ? moved(seconds / LINE_SECONDS) : BUSY;
    int count = session.random().nextInt(1, COUNT_MAX + 1);
    int choice = session.random().nextInt(100);
    if (choice < 45) {
      Calls.generate(session, line, count);
    } else if (choice < 90) {
      Calls.increment(session, line, count);
    } else if (choice < 98 || line.equals(BUSY)) {
      read(session, line);
    } else if (choice < 99) {
      Calls.generateWithNewRef(session, line);
    } else {
      raise(session, line, count);
    }
  }

  private static String moved(long index) {
    return PREFIX + "moved-" + Math.floorMod(index, MOVED_LINES);
  }

  private static CallResult read(Session session, String line) {
    return next(session, line, client -> client.get(pathOf(line, "counter")), "next");
  }

  /** Raises by so little that it ends within the leader's range, if there is one. */
  private static void raise(Session session, String line, int by) {
    CallResult counter = read(session, line);
    if (counter.isOk()) {
      String body = Calls.object().put("to", counter.body().path("next").asLong() + by).toString();
      next(session, line, client -> client.post(pathOf(line, "raise"), body), "to");
    }
  }

  /** Makes a call whose response has the next value in a field. */
  private static CallResult next(
      Session session, String line, Function<NodeClient, CallResult> call, String field) {
    return session.call(
        Rising.NEXT,
        Calls.object().put("line", line),
        call,
        reply ->
            reply.isOk() && reply.body().hasNonNull(field)
                ? Calls.object().put("line", line).put("next", reply.body().path(field).asLong())
                : null);
  }

  private static String pathOf(String line, String route) {
    return "/v1/namespaces/%s/%s".formatted(line, route);
  }

  @Override
  public boolean supports(Fault.Need need) {
    return true; // This includes a restore that rolls namespace rules back to a backup.
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), Rising.monotonic(PREFIX));
  }
}
