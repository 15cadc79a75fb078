package io.tidemark.core.encryption;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;

/** Commands for encryption at rest. */
public sealed interface EncryptionCommand extends Command {
  @Override
  default int featureLevel() {
    return FeatureLevel.ENCRYPTION;
  }

  /**
   * Enables encryption, or rotates a key. It is idempotent. A member without the master key halts,
   * so the proposer checks first that all have it.
   *
   * @param replacedGeneration the generation that the proposer saw; 0 to enable encryption
   */
  record ChangeKey(long replacedGeneration, WrappedKey key) implements EncryptionCommand {}

  /**
   * Only takes up space in the log. Ratis can't delete a log segment before it is full, so this is
   * how an idle cluster gets rid of entries under a former key.
   */
  record PadLog(int bytes) implements EncryptionCommand {
    public static final int BYTES_MAX = 256 << 10;

    /**
     * @throws IllegalArgumentException if the size is negative or above {@link #BYTES_MAX}
     */
    public PadLog {
      if (bytes < 0 || bytes > BYTES_MAX) {
        throw new IllegalArgumentException("padding has at most %d bytes".formatted(BYTES_MAX));
      }
    }
  }
}
