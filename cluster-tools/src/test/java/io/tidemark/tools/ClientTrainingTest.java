package io.tidemark.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientTrainingTest {

  /** Otherwise the launcher would discard the commands' AOT cache. */
  @Test
  void everyCommandAcceptsItsFixedResponse() throws IOException {
    assertEquals(List.of(), ClientTraining.run());
  }
}
