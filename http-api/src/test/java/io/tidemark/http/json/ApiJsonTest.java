package io.tidemark.http.json;

import static org.junit.jupiter.api.Assertions.assertNotSame;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ApiJsonTest {

  @Test
  void theFieldNamesOfARequestAreNotRetained() {
    assertNotSame(firstName(), firstName());
  }

  private static String firstName() {
    byte[] body = "{\"chosen_by_a_client\":1}".getBytes(StandardCharsets.UTF_8);
    return ApiJson.MAPPER.readTree(body).propertyNames().iterator().next();
  }
}
