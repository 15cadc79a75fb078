package io.tidemark.encoding;

import static io.tidemark.encoding.Codec.array;
import static io.tidemark.encoding.Codec.versioned;
import static io.tidemark.encoding.ValueEncoding.INCARNATION;

import io.tidemark.core.command.Reply;
import java.util.List;

/**
 * Encodes the replies to one entry as {@code [version, [reply, ...]]}. They are sent over the
 * network, but never stored.
 */
public final class ReplyEncoding {

  private static final Codec<Reply> REPLY =
      array(f ->
          new Reply(
              f.field(INCARNATION, Reply::incarnation),
              f.number(Reply::nonce),
              f.number(Reply::replicatedTimeMillis),
              f.field(OutcomeEncoding.OUTCOME, Reply::outcome)));

  private static final Codec<List<Reply>> REPLIES =
      versioned(f -> List.copyOf(f.list(REPLY, replies -> replies)));

  private ReplyEncoding() {}

  /** Encodes replies deterministically. */
  public static byte[] encode(List<Reply> replies) {
    return REPLIES.encode(replies);
  }

  /**
   * Decodes replies.
   *
   * @throws MalformedEncodingException if the bytes are not replies
   * @throws UnsupportedVersionException if they have a later format version, or an outcome or
   *     rejection reason that this version doesn't know
   */
  public static List<Reply> decode(byte[] bytes) {
    return REPLIES.decode("a list of replies", bytes);
  }
}
