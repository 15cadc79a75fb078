package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.f4b6a3.tsid.Tsid;
import com.github.f4b6a3.tsid.TsidFactory;
import io.tidemark.layout.SnowflakeLayout.FieldOrder;
import io.tidemark.property.Inputs;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SnowflakeLayoutTest {

  private static final SnowflakeLayout DEFAULT = SnowflakeLayout.DEFAULT;
  private static final Instant EPOCH = Instant.parse("2024-01-01T00:00:00Z");

  private static SnowflakeLayout layout(Inputs any) {
    long epoch = any.longIn(0, 4_000_000_000_000L);
    int unit = any.intIn(1, SnowflakeLayout.TIME_UNIT_MILLIS_MAX);
    int worker = any.intIn(1, SnowflakeLayout.WORKER_BITS_MAX);
    int sequence = any.intIn(1, SnowflakeLayout.SEQUENCE_BITS_MAX);
    FieldOrder order = any.of(FieldOrder.values());
    any.assume(worker + sequence >= 15 && worker + sequence <= 31);
    return new SnowflakeLayout(
        epoch - epoch % unit, unit, 63 - worker - sequence, worker, sequence, order);
  }

  @Test
  void everyPartRoundTripsAndNoIdIsNegative() {
    forAll(any -> {
      SnowflakeLayout layout = any.value(() -> layout(any));
      long anyTick = any.longValue();
      int anyWorker = any.intValue();
      int anySequence = any.intValue();

      long tick = anyTick & (layout.tickEnd() - 1);
      int worker = anyWorker & ((1 << layout.workerBits()) - 1);
      int sequence = anySequence & ((1 << layout.sequenceBits()) - 1);
      long id = layout.encode(tick, worker, sequence);

      assertTrue(id >= 0);
      assertEquals(tick, layout.tick(id));
      assertEquals(worker, layout.worker(id));
      assertEquals(sequence, layout.sequence(id));
    });
  }

  @Test
  void aPartThatDoesNotFitIsRefusedWhateverTheLayout() {
    forAll(any -> {
      SnowflakeLayout layout = any.value(() -> layout(any));
      int workerEnd = 1 << layout.workerBits();
      int sequenceEnd = 1 << layout.sequenceBits();

      assertThrows(IllegalArgumentException.class, () -> layout.encode(layout.tickEnd(), 0, 0));
      assertThrows(IllegalArgumentException.class, () -> layout.encode(0, workerEnd, 0));
      assertThrows(IllegalArgumentException.class, () -> layout.encode(0, 0, sequenceEnd));
      assertThrows(IllegalArgumentException.class, () -> layout.encode(-1, 0, 0));
      assertThrows(IllegalArgumentException.class, () -> layout.encode(0, -1, 0));
      assertThrows(IllegalArgumentException.class, () -> layout.encode(0, 0, -1));
      assertEquals(
          Long.MAX_VALUE, layout.encode(layout.tickEnd() - 1, workerEnd - 1, sequenceEnd - 1));
    });
  }

  @Test
  void aLaterTickGivesALargerIdWhateverTheWorker() {
    forAll(any -> {
      SnowflakeLayout layout = any.value(() -> layout(any));
      long tick = any.longIn(0, 4_000_000_000L);

      int workerMax = (1 << layout.workerBits()) - 1;
      int sequenceMax = (1 << layout.sequenceBits()) - 1;

      assertTrue(layout.encode(tick, workerMax, sequenceMax) < layout.encode(tick + 1, 0, 0));
    });
  }

  @Test
  void theTickOfAnInstantContainsThatInstant() {
    forAll(any -> {
      SnowflakeLayout layout = any.value(() -> layout(any));
      long moment = any.longIn(-4_000_000_000_000L, 8_000_000_000_000L);

      long tick = layout.tickAt(moment);

      assertTrue(layout.millisAt(tick) <= moment);
      assertTrue(moment < layout.millisAt(tick + 1));
    });
  }

  @Test
  void tsidCreatorReadsTheSameTime() {
    forAll(any -> {
      long tick = any.longIn(0, (1L << 41) - 1);
      int worker = any.intIn(0, 1023);
      int sequence = any.intIn(0, 4095);

      Tsid reference = Tsid.from(DEFAULT.encode(tick, worker, sequence));

      assertEquals(Instant.ofEpochMilli(DEFAULT.millisAt(tick)), reference.getInstant(EPOCH));
    });
  }

  @Test
  void anIdFromTsidCreatorDecodesToItsTimeAndNode() {
    forAll(any -> {
      long tick = any.longIn(0, (1L << 41) - 1);
      int node = any.intIn(0, 1023);

      long millis = DEFAULT.millisAt(tick);
      long id =
          TsidFactory.builder()
              .withNodeBits(10)
              .withNode(node)
              .withCustomEpoch(EPOCH)
              .withTimeFunction(() -> millis)
              .build()
              .create()
              .toLong();

      assertEquals(tick, DEFAULT.tick(id));
      assertEquals(node, DEFAULT.worker(id));
      assertEquals(id, DEFAULT.encode(tick, node, DEFAULT.sequence(id)));
    });
  }

  @Test
  void theDefaultLayoutCountsFrom2024AndLastsUntil2093() {
    assertEquals(EPOCH, Instant.ofEpochMilli(DEFAULT.epochMillis()));
    assertEquals(0, DEFAULT.tickAt(EPOCH.toEpochMilli()));
    assertEquals(Instant.parse("2093-09-06T15:47:35.552Z"), DEFAULT.exhaustion());
  }

  @Test
  void ticksAreAlignedTo1970AndCountedFromTheEpoch() {
    forAll(any -> {
      SnowflakeLayout layout = any.value(() -> layout(any));
      long moment = any.longIn(0, 8_000_000_000_000L);

      assertEquals(
          Math.floorDiv(moment, (long) layout.timeUnitMillis()),
          layout.epochTick() + layout.tickAt(moment));
    });
  }

  @Test
  void eachPresetHasTheExpectedExhaustionDate() {
    assertEquals(Instant.parse("2080-07-10T17:30:30.209Z"), exhaustion(SnowflakePreset.TWITTER));
    assertEquals(Instant.parse("2188-11-16T03:28:58.880Z"), exhaustion(SnowflakePreset.SONYFLAKE));
    assertEquals(Instant.parse("2046-06-27T17:00:49.497Z"), exhaustion(SnowflakePreset.INSTAGRAM));
    assertEquals(Instant.parse("2024-11-20T13:24:16Z"), exhaustion(SnowflakePreset.BAIDU));
  }

  /** As {@code allocate} of the library: seconds, then worker, then sequence. */
  @Test
  void theBaiduLayoutHas28BitsOfSeconds() {
    forAll(any -> {
      long tick = any.longIn(0, (1L << 28) - 1);
      int worker = any.intIn(0, (1 << 22) - 1);
      int sequence = any.intIn(0, 8_191);

      assertEquals(
          tick << 35 | (long) worker << 13 | sequence,
          SnowflakePreset.BAIDU.layout().encode(tick, worker, sequence));
    });
  }

  private static Instant exhaustion(SnowflakePreset preset) {
    return preset.layout().exhaustion();
  }

  /** The example of Wikipedia's article Snowflake ID, a post of June 2022. */
  @Test
  void theTwitterPresetDecodesTheTimeOfAKnownPost() {
    SnowflakeLayout twitter = SnowflakePreset.TWITTER.layout();
    long post = 1_541_815_603_606_036_480L;

    assertEquals(
        Instant.parse("2022-06-28T16:07:40.105Z"),
        Instant.ofEpochMilli(twitter.millisAt(twitter.tick(post))));
    assertEquals(378, twitter.worker(post));
    assertEquals(0, twitter.sequence(post));
  }

  /** As {@code toID} of the library: time, then sequence, then machine. */
  @Test
  void aSonyflakeHasTheMachineLast() {
    forAll(any -> {
      long tick = any.longIn(0, (1L << 39) - 1);
      int machine = any.intIn(0, 65_535);
      int sequence = any.intIn(0, 255);

      assertEquals(
          tick << 24 | (long) sequence << 16 | machine,
          SnowflakePreset.SONYFLAKE.layout().encode(tick, machine, sequence));
    });
  }

  /** As the function {@code next_id} that Instagram published. */
  @Test
  void theInstagramLayoutHasTheTimeAboveTheLow23Bits() {
    forAll(any -> {
      long tick = any.longIn(0, (1L << 40) - 1);
      int shard = any.intIn(0, 8_191);
      int sequence = any.intIn(0, 1_023);

      assertEquals(
          tick << 23 | (long) shard << 10 | sequence,
          SnowflakePreset.INSTAGRAM.layout().encode(tick, shard, sequence));
    });
  }

  @Test
  void theNarrowDefaultEndsAtTheLargestIntegerThatIsSafeInJavascript() {
    SnowflakeLayout narrow = SnowflakeLayout.DEFAULT_53;

    assertEquals((1L << 53) - 1, narrow.encode(narrow.tickEnd() - 1, 31, 127));
    assertEquals(53, narrow.bits());
    assertEquals(DEFAULT.exhaustion(), narrow.exhaustion());
  }

  @Test
  void aLayoutOutOfBoundsIsRefused() {
    assertRefused(-1, 1, 41, 10, 12);
    assertRefused(1L << 48, 1, 41, 10, 12);
    assertRefused(0, 0, 41, 10, 12);
    assertRefused(0, SnowflakeLayout.TIME_UNIT_MILLIS_MAX + 1, 41, 10, 12);
    assertRefused(15, 10, 41, 10, 12);
    assertRefused(0, 1, 41, 10, 13);
    assertRefused(0, 1, 27, 16, 16);
    assertRefused(0, 1, 49, 7, 7);
    assertRefused(0, 1, 40, 0, 23);
    assertRefused(0, 1, 28, 31, 1);
    assertRefused(0, 1, 41, 22, 0);
    assertRefused(0, 1, 37, 1, 25);
    assertEquals(
        List.of(62, 63),
        List.of(
            new SnowflakeLayout(0, 1, 41, 10, 11).bits(),
            new SnowflakeLayout(0, 1, 41, 10, 12).bits()));
  }

  private static void assertRefused(
      long epochMillis, int timeUnitMillis, int timeBits, int workerBits, int sequenceBits) {
    assertThrows(
        IllegalArgumentException.class,
        () -> new SnowflakeLayout(epochMillis, timeUnitMillis, timeBits, workerBits, sequenceBits));
  }
}
