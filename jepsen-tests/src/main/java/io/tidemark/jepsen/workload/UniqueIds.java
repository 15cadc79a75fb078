package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Stamps;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.nemesis.Fault;
import java.util.List;
import java.util.SplittableRandom;

/** IDs of every kind, one at a time and in batches. */
final class UniqueIds implements Workload {
  private static final List<String> FORMATS =
      List.of("uuid7", "uuid4", "ulid", "snowflake", "snowflake53", "ksuid", "nanoid", "objectid");
  private static final String OPAQUE = "u-opaque";
  private static final List<Rule> NAMESPACES =
      List.of(
          new Rule("u-plain", "{\"kind\":\"sequence\"}"),
          new Rule("u-steps", "{\"kind\":\"sequence\",\"start\":\"7\",\"step\":\"13\"}"),
          new Rule(OPAQUE, "{\"kind\":\"sequence\",\"template\":\"{opaque:14}\"}"),
          new Rule(
              "u-daily",
              "{\"kind\":\"sequence\",\"template\":\"{date:yyyyMMdd}-{seq:12}\",\"reset\":\"daily\"}"),
          new Rule("typeid", "{\"kind\":\"typeid\",\"prefix\":\"order\"}"));
  private static final int[] COUNTS = {1, 1, 1, 1, 10, 100, 1_000, 10_000};

  /**
   * Large enough for the node's queue of slow batches. On saturated cores, a new JVM takes seconds
   * to encrypt 10,000 IDs, and the request can time out without any fault.
   */
  private static final int OPAQUE_COUNT_MAX = 1_000;

  @Override
  public String name() {
    return "unique-ids";
  }

  @Override
  public List<Rule> namespaces() {
    return NAMESPACES;
  }

  @Override
  public void step(Session session) {
    SplittableRandom random = session.random();
    int count = COUNTS[random.nextInt(COUNTS.length)];
    int which = random.nextInt(FORMATS.size() + NAMESPACES.size());
    if (which < FORMATS.size()) {
      Calls.generateFormat(session, FORMATS.get(which), count);
    } else {
      String name = NAMESPACES.get(which - FORMATS.size()).name();
      int capped = name.equals(OPAQUE) ? Math.min(count, OPAQUE_COUNT_MAX) : count;
      Calls.generate(session, name, capped);
    }
  }

  @Override
  public boolean supports(Fault.Need need) {
    return true; // This includes a restore that rolls namespace rules back to a backup.
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), new Stamps());
  }
}
