package io.tidemark.http.capacity;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpServerCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PipelineDepthLimitTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final ClientConnection connection =
      new ClientConnections(new ClientLimits(1, 1, 6, 16 << 20), new SimpleMeterRegistry(), "http")
          .add(channel);

  PipelineDepthLimitTest() {
    channel
        .pipeline()
        .addLast(
            new PipelineDepthLimit(connection),
            new HttpServerCodec(),
            new HttpAccounting(connection, false));
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Content-Length: 65536\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\n10000\r\n"})
  void aBodyArrivesInTheCodecsLargestParts(String framing) {
    receive("POST / HTTP/1.1\r\n" + framing + "1234,567\r\n12,3\r\n".repeat(4_096));
    assertEquals(
        8, channel.inboundMessages().stream().filter(HttpContent.class::isInstance).count());
  }

  @Test
  void requestsBehindABodyAreHeldBack() {
    receive(
        "POST / HTTP/1.1\r\nContent-Length: 9000\r\n\r\n"
            + "x".repeat(9_000)
            + "GET / HTTP/1.1\r\n\r\n".repeat(500));
    assertEquals(120, connection.running());
  }

  private void receive(String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, US_ASCII));
  }
}
