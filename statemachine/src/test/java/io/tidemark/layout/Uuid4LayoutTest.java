package io.tidemark.layout;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.f4b6a3.uuid.util.UuidValidator;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class Uuid4LayoutTest {

  @Test
  void theJdkAndUuidCreatorSeeVersion4() {
    forAll(any -> {
      long first = any.longValue();
      long second = any.longValue();

      String text = UuidText.format(Uuid4Layout.most(first), Uuid4Layout.least(second));

      assertEquals(4, UUID.fromString(text).version());
      assertEquals(2, UUID.fromString(text).variant());
      assertTrue(UuidValidator.isValid(text, 4));
    });
  }

  @Test
  void allOtherBitsAreTakenFromTheInput() {
    forAll(any -> {
      long first = any.longValue();
      long second = any.longValue();

      assertEquals(0, (Uuid4Layout.most(first) ^ first) & 0xFFFF_FFFF_FFFF_0FFFL);
      assertEquals(0, (Uuid4Layout.least(second) ^ second) & 0x3FFF_FFFF_FFFF_FFFFL);
    });
  }

  @Test
  void theVectorOfRfc9562AppendixA3IsReproduced() {
    assertEquals(
        "919108f7-52d1-4320-9bac-f847db4148a8",
        UuidText.format(
            Uuid4Layout.most(0x9191_08F7_52D1_F320L), Uuid4Layout.least(0x5BAC_F847_DB41_48A8L)));
  }
}
