package io.tidemark.http.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpReplyTest {

  @ParameterizedTest
  @CsvSource({"FT A/1, text/plain", "ΤΠΥ-0001, text/plain; charset=utf-8"})
  void plainTextNamesItsCharsetUnlessItIsAscii(String id, String type) {
    HttpReply reply =
        HttpReply.ids(HttpReply.PLAIN, Unpooled.wrappedBuffer(id.getBytes(StandardCharsets.UTF_8)));
    assertEquals(type, reply.contentType().toString());
  }
}
