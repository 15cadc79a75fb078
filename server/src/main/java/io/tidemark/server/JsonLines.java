package io.tidemark.server;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.nio.charset.StandardCharsets;

/**
 * Encodes a log event as one line of ASCII JSON, so that untrusted input can't inject terminal
 * control sequences or change the text direction. Instantiated by logback.xml.
 */
public final class JsonLines extends JsonEncoder {

  private static final int LAST_ASCII = 0x7e;

  /** Selects the fields that are useful to operators. */
  public JsonLines() {
    setWithSequenceNumber(false);
    setWithNanoseconds(false);
    setWithContext(false);
    setWithMessage(false);
    setWithArguments(false);
    setWithFormattedMessage(true);
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    String line = new String(super.encode(event), StandardCharsets.UTF_8);
    StringBuilder ascii = new StringBuilder(line.length());
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c > LAST_ASCII) {
        ascii.append("\\u%04x".formatted((int) c));
      } else {
        ascii.append(c);
      }
    }
    return ascii.toString().getBytes(StandardCharsets.US_ASCII);
  }
}
