package io.tidemark.replica.ratis;

import io.tidemark.core.value.LogPosition;
import java.nio.ByteBuffer;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The response to a linearizable read: the log position that the responding node has applied, as
 * term and index of eight bytes each. A node that queries its own server may read its own store
 * once the response arrives.
 */
public final class PositionMessage {

  private static final int BYTES = 2 * Long.BYTES;

  private PositionMessage() {}

  static Message encode(LogPosition position) {
    byte[] bytes =
        ByteBuffer.allocate(BYTES).putLong(position.term()).putLong(position.index()).array();
    return Message.valueOf(ByteString.copyFrom(bytes));
  }

  /**
   * Decodes the position in a response.
   *
   * @throws IllegalArgumentException if the message is not a position
   */
  public static LogPosition decode(Message message) {
    ByteString content = message.getContent();
    if (content.size() != BYTES) {
      throw new IllegalArgumentException(
          "a position has %d bytes, not %d".formatted(BYTES, content.size()));
    }
    ByteBuffer buffer = content.asReadOnlyByteBuffer();
    return new LogPosition(buffer.getLong(), buffer.getLong());
  }
}
