package io.tidemark.crypto;

import io.tidemark.core.encryption.WrappedKey;

/** Keys that are the same in every process. */
public final class FixedKeys {

  private FixedKeys() {}

  public static DataKey dataKey() {
    byte[] key = new byte[Hkdf.KEY_BYTES];
    return new DataKey(key, MasterKey.of(key).wrap(key, "00".repeat(WrappedKey.ID_BYTES)));
  }
}
