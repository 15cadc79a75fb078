package io.tidemark.template;

import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/** The context of a document on node n1 in epoch 3. Permutes values by counting backwards. */
record FakeDocumentContext(@Nullable String series, @Nullable LocalDateTime date, long permutedMax)
    implements TemplateContext {

  @Override
  public String node() {
    return "n1";
  }

  @Override
  public long epoch() {
    return 3;
  }

  @Override
  public int random(int bound) {
    return 0;
  }

  @Override
  public long permuted(long value) {
    return permutedMax - value;
  }
}
