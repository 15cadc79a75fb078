package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uses the test vector of the Standard Webhooks libraries. */
final class WebhookVerifierTest {

  @ParameterizedTest
  @CsvSource({
    "2432232314,  300, true",
    "2432232314,  301, false",
    "2432232314, -301, false",
    "2432232315,    0, false"
  })
  void onlyARecentAndUnchangedBodyIsValid(String number, long ageSeconds, boolean valid) {
    Map<String, String> headers =
        Map.of(
            "webhook-id", "msg_p5jXN8AQM9LWM0D4loKWxJek",
            "webhook-timestamp", "1614265330",
            "webhook-signature", "v1,other v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
    Instant now = Instant.ofEpochSecond(1614265330 + ageSeconds);
    var verifier = new WebhookVerifier("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", () -> now);
    byte[] body = "{\"test\": %s}".formatted(number).getBytes(UTF_8);

    assertEquals(valid, verifier.isValid(headers::get, body));
  }
}
