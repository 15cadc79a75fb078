package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.document.Corrections;
import org.junit.jupiter.api.Test;

final class HiddenKeyTest {

  @Test
  void theHashOfACorrectedIdIsHiddenAfterItsNamespace() {
    assertEquals(new HiddenKey(Long.BYTES, 0), HiddenKey.of(Corrections.TABLE.tag()));
  }
}
