package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Fenced;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.history.Operation;
import io.tidemark.jepsen.nemesis.Fault;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lease holders write to a resource that compares fencing tokens, and external generators create
 * IDs with worker numbers from a pool. Both continue for a while after losing their lease, as if
 * they had been paused. The generators' clocks are wrong.
 */
final class Leases implements Workload {
  private static final String LEASES = "/v1/leases/";
  private static final int LEASE_NAMES = 3;
  private static final String POOL = "w-shop";

  /** Fewer worker numbers than generators, so that numbers are soon reassigned. */
  private static final int POOL_BITS = 3;

  private static final int TTL_SECONDS_MAX = 4;
  private static final int COUNT_MAX = 40;

  /** The number of recent holders and generators that stay active. */
  private static final int RECENT = 24;

  private static final long WRONG_MILLIS_MAX = 90_000;

  private final FencedResource resource = new FencedResource();
  private final List<Held> held = new ArrayList<>();
  private final List<ExternalGenerator> generators = new ArrayList<>();
  private int runs;

  /** A lease that a client believes it holds. */
  private record Held(String lease, String holder, long token) {}

  @Override
  public String name() {
    return "leases";
  }

  @Override
  public List<Rule> namespaces() {
    return List.of();
  }

  @Override
  public void step(Session session) {
    SplittableRandom random = session.random();
    Held recent = any(held, random);
    ExternalGenerator generator = any(generators, random);
    int what = random.nextInt(16);
    if (what == 0) {
      Calls.generateFormat(session, "uuid7", 1);
    } else if (what < 4 || recent == null) {
      acquire(session, "lease-" + random.nextInt(LEASE_NAMES), "run-" + nextRun());
    } else if (what < 6) {
      acquire(session, recent.lease(), recent.holder());
    } else if (what == 6) {
      release(session, recent);
    } else if (what < 10) {
      resource.write(session, recent.lease(), recent.holder(), recent.token());
    } else if (what == 10 || generator == null) {
      claim(session, new ExternalGenerator("run-" + nextRun(), POOL_BITS));
    } else if (what == 11) {
      claim(session, generator);
    } else {
      generate(session, generator);
    }
  }

  private synchronized int nextRun() {
    return ++runs;
  }

  private synchronized <T> @Nullable T any(List<T> recent, SplittableRandom random) {
    return recent.isEmpty() ? null : recent.get(random.nextInt(recent.size()));
  }

  private synchronized <T> void keep(List<T> recent, T latest) {
    recent.remove(latest);
    recent.add(latest);
    if (recent.size() > RECENT) {
      recent.removeFirst();
    }
  }

  // ---- Leases ----

  private void acquire(Session session, String lease, String holder) {
    String ttl = ttl(session.random());
    ObjectNode request = Calls.object().put("lease", lease).put("holder", holder);
    String body = Calls.object().put("holder", holder).put("ttl", ttl).toString();
    CallResult reply =
        session.call(
            "lease",
            request,
            client -> client.put(LEASES + lease, body, null),
            response -> response.isOk() ? historyValue(request, response.body()) : null);
    if (reply.isOk()) {
      keep(held, new Held(lease, holder, reply.body().path("token").asLong()));
    }
  }

  private static JsonNode historyValue(ObjectNode request, JsonNode response) {
    return request
        .deepCopy()
        .put("token", response.path("token").asLong())
        .put("left_millis", response.path("ttl_remaining_millis").asLong());
  }

  private static void release(Session session, Held given) {
    ObjectNode request = Calls.object().put("lease", given.lease()).put("token", given.token());
    session.call(
        "release",
        request,
        client -> client.delete(LEASES + given.lease() + "?token=" + given.token()),
        reply -> reply.isOk() ? request : null);
  }

  private static String ttl(SplittableRandom random) {
    return random.nextInt(1, TTL_SECONDS_MAX + 1) + "s";
  }

  // ---- Worker numbers ----

  private void claim(Session session, ExternalGenerator generator) {
    ObjectNode body = Calls.object().put("bits", POOL_BITS).put("ttl", ttl(session.random()));
    String path = "/v1/worker-pools/%s/leases/%s".formatted(POOL, generator.holder());
    CallResult reply =
        session.call(
            "claim",
            Calls.object().put("pool", POOL).put("holder", generator.holder()),
            client -> client.put(path, body.toString(), null),
            response -> response.isOk() ? response.body() : null);
    if (reply.isOk()) {
      generator.leased(
          reply.body().path("worker").asInt(),
          millis(reply.body().path("not_before")),
          millis(reply.body().path("not_after")));
      keep(generators, generator);
    }
  }

  private static long millis(JsonNode time) {
    return Instant.parse(time.asString()).toEpochMilli();
  }

  /** Generates IDs without a node. The pool's name is recorded as the line. */
  private static void generate(Session session, ExternalGenerator generator) {
    SplittableRandom random = session.random();
    long wrongBy =
        random.nextBoolean() ? 0 : random.nextLong(-WRONG_MILLIS_MAX, WRONG_MILLIS_MAX + 1);
    List<String> ids =
        generator.generate(System.currentTimeMillis() + wrongBy, random.nextInt(1, COUNT_MAX + 1));
    if (!ids.isEmpty()) {
      ObjectNode made = Calls.object().put("line", POOL).put("holder", generator.holder());
      ids.forEach(made.putArray("ids")::add);
      session.record("stamp", Operation.Type.OK, session.node().name(), made, null);
    }
  }

  @Override
  public boolean supports(Fault.Need need) {
    return true; // This includes a restore, which never reissues a token or a time window.
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Fenced(), new Unique());
  }
}
