package io.tidemark.node.namespace;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.layout.DecimalText;
import io.tidemark.layout.KsuidLayout;
import io.tidemark.layout.KsuidText;
import io.tidemark.layout.NanoIdText;
import io.tidemark.layout.ObjectIdLayout;
import io.tidemark.layout.ObjectIdText;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.layout.TypeIdText;
import io.tidemark.layout.UlidLayout;
import io.tidemark.layout.UlidText;
import io.tidemark.layout.Uuid4Layout;
import io.tidemark.layout.Uuid7Layout;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Sample IDs that show the format of the kinds without a number line. Nothing is issued. */
final class ExampleIds {

  private static final int COUNTER_BOUND = 1 << 21;
  private static final int INSTANCE_BOUND = 1 << 28;
  private static final int MARK_BOUND = 1 << 12;

  private final long millis;
  private final int instance;
  private final RandomGenerator random;

  private ExampleIds(long millis, RandomGenerator random) {
    this.millis = millis;
    this.instance = random.nextInt(INSTANCE_BOUND);
    this.random = random;
  }

  /**
   * Returns IDs as one node would issue them in a row.
   *
   * @param rule a valid rule that is not a sequence
   * @param millis the Unix time that the IDs contain
   */
  static List<String> of(NamespaceRule rule, long millis, int count, RandomGenerator random) {
    ExampleIds examples = new ExampleIds(millis, random);
    int first = random.nextInt(COUNTER_BOUND);
    return rule.form() instanceof Form.LaidOut(SnowflakeRule layout)
        ? examples.snowflakes(layout, count)
        : IntStream.range(first, first + count)
            .mapToObj(counter -> examples.id(rule.kind(), rule.form(), counter))
            .toList();
  }

  private String id(Kind kind, Form form, int counter) {
    long most = Uuid7Layout.most(millis, counter);
    long least = Uuid7Layout.least(counter, instance, random.nextLong());
    return switch (kind) {
      case UUID7 -> rendered(form, most, least);
      case UUID4 ->
          rendered(form, Uuid4Layout.most(random.nextLong()), Uuid4Layout.least(random.nextLong()));
      case TYPEID ->
          TypeIdText.format(
              form instanceof Form.Prefixed(String prefix) ? prefix : "", most, least);
      case ULID ->
          UlidText.format(
              UlidLayout.most(millis, counter),
              UlidLayout.least(counter, instance, random.nextLong()));
      case KSUID ->
          KsuidText.format(
              KsuidLayout.seconds(millis),
              KsuidLayout.most(millis, counter, instance, random.nextLong()),
              random.nextLong());
      case OBJECTID -> {
        int mark = instance % MARK_BOUND;
        yield ObjectIdText.format(
            ObjectIdLayout.most(millis / 1_000, instance, mark),
            ObjectIdLayout.least(mark, counter));
      }
      case NANOID -> NanoIdText.format(random.nextLong(), random.nextLong());
      case TIMESTAMP -> DecimalText.format(TimestampLayout.start(millis, counter));
      case SNOWFLAKE, SNOWFLAKE53, SEQUENCE ->
          throw new IllegalArgumentException("no example of kind " + kind);
    };
  }

  private static String rendered(Form form, long most, long least) {
    if (form instanceof Form.Rendered(var rendering)) {
      return rendering.format(most, least);
    }
    throw new IllegalArgumentException("a UUID can't be written as " + form);
  }

  /** Returns one ID per tick, because a layout may have too few sequence bits for more. */
  private List<String> snowflakes(SnowflakeRule rule, int count) {
    SnowflakeLayout layout = rule.layout();
    WorkerRange workers = WorkerRange.orAll(rule.workers(), rule.workerBits());
    long tick = Math.clamp(layout.tickAt(millis), 0, layout.tickEnd() - count);
    int worker = workers.first() + random.nextInt(workers.size());
    return IntStream.range(0, count)
        .mapToObj(i -> DecimalText.format(layout.encode(tick + i, worker, 0)))
        .toList();
  }
}
