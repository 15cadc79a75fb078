package io.tidemark.http.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.tidemark.http.edge.ForwardedClient;
import io.tidemark.node.service.ForwardingKey;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class VerbatimCodecTest {
  private final EmbeddedChannel issuer = new EmbeddedChannel(new VerbatimCodec());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/generate?ref=MÃ¼ller",
        "/generate?ref=ÿ",
        "/generate?ref=%zz",
        "http://host?a",
        "/generate?ref=a\tb"
      })
  void theVoterReadsTheRequestThatWasSigned(String target) throws Exception {
    ForwardingKey key = ForwardingKey.generate();
    InetAddress client = InetAddress.ofLiteral("192.0.2.7");
    HttpRequest sent =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, HttpMethod.POST, VerbatimCodec.target(target));
    sent.headers().set("X-API-Key", "MÃ¼ller ÿ");
    ForwardedClient.sign(sent, client, key);
    issuer.writeOutbound(sent);
    EmbeddedChannel voter = new EmbeddedChannel(new HttpRequestDecoder());
    voter.writeInbound(issuer.<ByteBuf>readOutbound());
    HttpRequest received = voter.readInbound();
    assertEquals(target.replace("\t", "%09"), received.uri());
    assertEquals(client, ForwardedClient.verify(received, () -> key));
  }

  @Test
  void theResponseToHeadHasNoBody() {
    issuer.writeOutbound(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.HEAD, "/"));
    issuer.writeInbound(
        Unpooled.copiedBuffer(
            "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n", StandardCharsets.US_ASCII));
    assertEquals(200, issuer.<HttpResponse>readInbound().status().code());
    assertEquals(0, issuer.<LastHttpContent>readInbound().content().readableBytes());
    issuer.finishAndReleaseAll();
  }
}
