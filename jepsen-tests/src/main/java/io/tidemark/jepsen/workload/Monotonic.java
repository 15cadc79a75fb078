package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Rising;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.nemesis.Fault;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Clients use, read and raise many {@code monotonic} sequences on all nodes, over HTTP and Redis.
 *
 * <p>Time is divided into spells. In each, two lines are in demand, and some nodes' clients send
 * bursts to one of them, which makes it busy there. All lines also get a trickle from all nodes, so
 * requests that go through the log meet ranges in the leader's memory. So do a few unprinted
 * series, which are sometimes deleted and must then continue.
 */
final class Monotonic implements Workload {
  private static final String PREFIX = "m-";
  private static final String RULE = "{\"kind\":\"sequence\",\"mode\":\"monotonic\"}";
  private static final String HASH = PREFIX + "series";
  private static final String HASH_RULE =
      "{\"kind\":\"sequence\",\"mode\":\"monotonic\",\"series_counter\":\"unprinted\"}";
  private static final int SERIES = 8;
  private static final int COUNT_MAX = 20;
  private static final int SPELL_SECONDS = 8;
  private static final int LINES_IN_DEMAND = 2;

  /** The first lines take turns at being in demand. The others are always quiet. */
  private static final int LIVELY_LINES = 8;

  /** Well beyond a leader's range, and well within what a restore skips. */
  private static final int FAR = 50_000;

  private final int lines;
  private final int burst;
  private final long beginNanos = System.nanoTime();
  private final Map<String, Long> lastSeen = new ConcurrentHashMap<>();

  /** The bursts are long, because the trickle's requests cost far more than theirs. */
  Monotonic() {
    this(64, 20);
  }

  private Monotonic(int lines, int burst) {
    this.lines = lines;
    this.burst = burst;
  }

  /** Sends no bursts, which would take the other workloads' time. */
  @Override
  public Workload inMix() {
    return new Monotonic(24, 0);
  }

  @Override
  public String name() {
    return "monotonic";
  }

  @Override
  public List<Rule> namespaces() {
    return Stream.concat(
            IntStream.range(0, lines).mapToObj(i -> new Rule(PREFIX + i, RULE)),
            Stream.of(new Rule(HASH, HASH_RULE)))
        .toList();
  }

  @Override
  public void step(Session session) {
    SplittableRandom random = session.random();
    long spell = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNanos) / SPELL_SECONDS;
    // Half of the nodes rest, so that the others reach a busy rate even on a slow machine.
    int choiceOfNode =
        new SplittableRandom(Objects.hash(spell, session.node().name()))
            .nextInt(2 * LINES_IN_DEMAND);
    int requests = choiceOfNode < LINES_IN_DEMAND ? burst : 0;
    for (int i = 0; i < requests; i++) {
      if (!take(session, inDemand(spell, choiceOfNode)).isOk()) {
        break;
      }
    }
    String line =
        switch (random.nextInt(4)) {
          case 0 -> PREFIX + random.nextInt(lines);
          case 1 -> inDemand(spell - 1, random.nextInt());
          default -> inDemand(spell, random.nextInt());
        };
    trickle(session, line);
    if (random.nextInt(4) == 0) {
      useSeries(session, "s" + random.nextInt(SERIES));
    }
  }

  private static void useSeries(Session session, String series) {
    int choice = session.random().nextInt(20);
    if (choice > 0) {
      Calls.takeFromSeries(session, HASH, series, 1 + choice % 3, session.random().nextBoolean());
      return;
    }
    JsonNode request = Calls.object().put("line", HASH + "/" + series);
    session.call(
        "delete-series",
        request,
        client -> client.delete(pathOf(HASH, "series/" + series)),
        reply -> reply.isOk() ? request : null);
  }

  private static String inDemand(long spell, int choice) {
    long index = spell * LINES_IN_DEMAND + Math.floorMod(choice, LINES_IN_DEMAND);
    return PREFIX + Math.floorMod(index, LIVELY_LINES);
  }

  /** Refs and far raises end the leader's range, so they are rare enough for it to grow again. */
  private void trickle(Session session, String line) {
    SplittableRandom random = session.random();
    int choice = random.nextInt(100);
    if (choice < 78) {
      take(session, line);
    } else if (choice < 90) {
      read(session, line);
    } else if (choice < 98) {
      // From a target that other clients have passed by now to one well inside the leader's range.
      raise(session, line, 1 + random.nextInt(1 << random.nextInt(10)));
    } else if (choice < 99) {
      raise(session, line, FAR);
    } else {
      note(line, Calls.generateWithNewRef(session, line));
    }
  }

  private CallResult take(Session session, String line) {
    SplittableRandom random = session.random();
    int count = random.nextInt(4) == 0 ? random.nextInt(1, COUNT_MAX + 1) : 1;
    CallResult reply =
        random.nextBoolean()
            ? Calls.generate(session, line, count)
            : Calls.increment(session, line, count);
    note(line, reply);
    return reply;
  }

  /** Notes the last number of a response over HTTP or Redis. */
  private void note(String line, CallResult reply) {
    if (reply.isOk()) {
      JsonNode ids = reply.body().path("ids");
      JsonNode last = ids.isArray() ? ids.path(ids.size() - 1) : reply.body();
      lastSeen.merge(line, last.asLong(), Math::max);
    }
  }

  private static void read(Session session, String line) {
    boolean overRedis = session.random().nextBoolean();
    session.call(
        Rising.NEXT,
        Calls.object().put("line", line),
        client ->
            overRedis ? session.lastNode().redis().get(line) : client.get(pathOf(line, "counter")),
        reply -> {
          JsonNode value = overRedis ? reply.body() : reply.body().path("next");
          return reply.isOk() && !value.isMissingNode() && !value.isNull()
              ? Calls.object().put("line", line).put("next", value.asLong() + (overRedis ? 1 : 0))
              : null;
        });
  }

  /** Tries to skip this many numbers after the last one that a client has seen. */
  private void raise(Session session, String line, int by) {
    long to = lastSeen.getOrDefault(line, 0L) + by + 1;
    boolean overRedis = session.random().nextBoolean();
    JsonNode request = Calls.object().put("line", line).put("next", to);
    session.call(
        Rising.RAISE,
        request,
        client ->
            overRedis
                ? session.lastNode().redis().set(line, to - 1)
                : client.post(pathOf(line, "raise"), Calls.object().put("to", to).toString()),
        reply -> reply.isOk() ? request : null);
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
