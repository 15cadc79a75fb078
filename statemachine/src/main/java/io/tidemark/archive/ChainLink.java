package io.tidemark.archive;

import io.tidemark.core.value.Sha256;
import java.util.HexFormat;

/** An object that takes one number of the archive's chain. Reading it needs no key. */
public sealed interface ChainLink permits Segment, Fence {

  long FIRST_NUMBER = 1;

  /** The {@link #previousHash} of the first link. */
  String NO_HASH = "00".repeat(Sha256.BYTES);

  long number();

  /** Returns the {@linkplain #hashOf hash} of the link that this one follows. */
  String previousHash();

  /** Returns the object's bytes. Equal links have equal bytes. */
  default byte[] encode() {
    return ChainEncoding.encode(this);
  }

  /**
   * Verifies and decodes the object that is stored under a number.
   *
   * @throws BrokenArchiveException if it is corrupt, belongs under another number, or has a later
   *     format
   */
  static ChainLink decode(long number, byte[] bytes) {
    return ChainEncoding.decode(number, bytes);
  }

  /** Returns the hash of an encoded link, in hex. It is the checksum at its end. */
  static String hashOf(byte[] bytes) {
    return HexFormat.of().formatHex(bytes, bytes.length - Sha256.BYTES, bytes.length);
  }
}
