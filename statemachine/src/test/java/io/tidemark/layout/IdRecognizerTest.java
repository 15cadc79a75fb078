package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.layout.DecodedId.KsuidId;
import io.tidemark.layout.DecodedId.NanoId;
import io.tidemark.layout.DecodedId.ObjectId;
import io.tidemark.layout.DecodedId.SequenceId;
import io.tidemark.layout.DecodedId.Snowflake53Id;
import io.tidemark.layout.DecodedId.SnowflakeId;
import io.tidemark.layout.DecodedId.TypeId;
import io.tidemark.layout.DecodedId.UlidId;
import io.tidemark.layout.DecodedId.Uuid4Id;
import io.tidemark.layout.DecodedId.Uuid7Id;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdRecognizerTest {

  private static final long MILLIS_MAX = (1L << 48) - 1;
  private static final int COUNTER_MAX = (1 << 22) - 1;
  private static final int INCARNATION_MAX = (1 << 28) - 1;

  private final InstanceField instanceField = new InstanceField(new byte[InstanceField.KEY_BYTES]);
  private final SnowflakeLayout layout = SnowflakeLayout.DEFAULT;
  private final IdRecognizer recognizer = new IdRecognizer(instanceField);

  @Test
  void aUuid7RevealsItsIncarnation() {
    forAll(any -> {
      long millis = any.longIn(0, MILLIS_MAX);
      int counter = any.intIn(0, COUNTER_MAX);
      int incarnation = any.intIn(0, INCARNATION_MAX);
      int random = any.intIn(0, (1 << 24) - 1);

      String text =
          UuidText.format(
              Uuid7Layout.most(millis, counter),
              Uuid7Layout.least(counter, instanceField.encode(incarnation), random));

      assertEquals(
          List.of(new Uuid7Id(millis, counter, incarnation, random)), recognizer.readings(text));
    });
  }

  @Test
  void aUlidRevealsItsIncarnation() {
    forAll(any -> {
      long millis = any.longIn(0, MILLIS_MAX);
      int counter = any.intIn(0, COUNTER_MAX);
      int incarnation = any.intIn(0, INCARNATION_MAX);
      int random = any.intIn(0, (1 << 30) - 1);

      String text =
          UlidText.format(
              UlidLayout.most(millis, counter),
              UlidLayout.least(counter, instanceField.encode(incarnation), random));

      assertEquals(
          List.of(new UlidId(millis, counter, incarnation, random)), recognizer.readings(text));
    });
  }

  @Test
  void aUuid4IsRecognizedByItsVersion() {
    forAll(any -> {
      long first = any.longValue();
      long second = any.longValue();

      Bits128 uuid = new Bits128(Uuid4Layout.most(first), Uuid4Layout.least(second));

      assertEquals(
          List.of(new Uuid4Id(uuid)),
          recognizer.readings(UuidText.format(uuid.most(), uuid.least())));
    });
  }

  @Test
  void digitsMayBeASnowflakeOfEitherWidthOrASequence() {
    forAll(any -> {
      long tick = any.longIn(0, (1L << 41) - 1);
      int worker = any.intIn(0, 1023);
      int sequence = any.intIn(0, 4095);

      long id = layout.encode(tick, worker, sequence);

      List<DecodedId> expected = new ArrayList<>();
      expected.add(
          new SnowflakeId(tick, SnowflakeLayout.EPOCH_DEFAULT_MILLIS + tick, worker, sequence));
      if (id < 1L << 53) {
        expected.add(new Snowflake53Id(SnowflakeId.of(id, SnowflakeLayout.DEFAULT_53)));
      }
      expected.add(new SequenceId(id));
      assertEquals(expected, recognizer.readings(DecimalText.format(id)));
    });
  }

  @Test
  void aSnowflakeIsDecodedWithTheGivenLayout() {
    SnowflakeLayout sonyflake = SnowflakePreset.SONYFLAKE.layout();
    long id = sonyflake.encode(1_000, 7, 3);

    assertEquals(
        new SnowflakeId(1_000, sonyflake.epochMillis() + 10_000, 7, 3),
        new IdRecognizer(instanceField, sonyflake, SnowflakeLayout.DEFAULT_53)
            .readings(DecimalText.format(id))
            .getFirst());
  }

  @Test
  void aUuid7IsRecognizedInEveryRenderingAndInATypeid() {
    forAll(any -> {
      long millis = any.longIn(0, MILLIS_MAX);
      int counter = any.intIn(0, COUNTER_MAX);
      int incarnation = any.intIn(0, INCARNATION_MAX);

      long most = Uuid7Layout.most(millis, counter);
      long least = Uuid7Layout.least(counter, instanceField.encode(incarnation), 1);
      Uuid7Id expected = new Uuid7Id(millis, counter, incarnation, 1);

      for (UuidRendering rendering : UuidRendering.values()) {
        assertEquals(List.of(expected), recognizer.readings(rendering.format(most, least)));
      }
      assertEquals(
          List.of(new TypeId("order_line", expected)),
          recognizer.readings(TypeIdText.format("order_line", most, least)));
    });
  }

  @Test
  void aTypeidWithoutAPrefixMayBeAUlidInLowerCase() {
    long most = Uuid7Layout.most(1_800_000_000_000L, 5);
    long least = Uuid7Layout.least(5, instanceField.encode(9), 1);
    String text = TypeIdText.format("", most, least);

    assertEquals(
        List.of(
            UlidId.of(new Bits128(most, least), instanceField),
            new TypeId("", new Uuid7Id(1_800_000_000_000L, 5, 9, 1))),
        recognizer.readings(text));
  }

  @Test
  void aKsuidAndAnObjectidRevealTheirIncarnation() {
    forAll(any -> {
      int counter = any.intIn(0, COUNTER_MAX);
      int incarnation = any.intIn(0, INCARNATION_MAX);
      long random = any.longValue();

      long millis = 1_800_000_000_123L;
      int instance = instanceField.encode(incarnation);
      String ksuid =
          KsuidText.format(
              KsuidLayout.seconds(millis),
              KsuidLayout.most(millis, counter, instance, random),
              random);
      String objectId =
          ObjectIdText.format(
              ObjectIdLayout.most(millis / 1_000, instance, instanceField.mark()),
              ObjectIdLayout.least(instanceField.mark(), counter));

      assertEquals(List.of(new KsuidId(millis, counter, incarnation)), recognizer.readings(ksuid));
      assertEquals(
          List.of(new ObjectId(millis / 1_000, counter, incarnation)),
          recognizer.readings(objectId));
    });
  }

  @Test
  void aNanoidIsRecognizedByItsLength() {
    assertEquals(List.of(new NanoId()), recognizer.readings("V1StGXR8_Z5jdHi6B-myT"));
  }

  @Test
  void textThatMatchesNoKindIsNotRecognized() {
    for (String text :
        List.of(
            "",
            "hello",
            "INV-2026-000042",
            "-1",
            "9223372036854775808",
            "80000000000000000000000000",
            "order_01K4FKRPM0C23WB8XSMPWA19VR", // upper case
            "prefix_0123456789abcdefghjkmnpqrs", // a typeid of another version
            "c232ab00-9414-11ec-b3c8-9f6bdeced846", // version 1
            "017f22e2-79b0-7cc3-58c4-dc0c0c07398f", // version 7 of another variant
            "017f22e2-79b0-7cc3-98c4_dc0c0c07398f")) {
      assertEquals(List.of(), recognizer.readings(text), text);
    }
  }
}
