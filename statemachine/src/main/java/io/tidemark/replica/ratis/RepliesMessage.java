package io.tidemark.replica.ratis;

import io.tidemark.core.command.Reply;
import io.tidemark.encoding.ReplyEncoding;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * The replies to an entry, as Ratis passes them within the process. They are only serialized on
 * demand; the leader uses the objects directly.
 */
public record RepliesMessage(List<Reply> replies) implements Message {
  @Override
  public ByteString getContent() {
    return ByteString.copyFrom(ReplyEncoding.encode(replies));
  }
}
