package io.tidemark.template;

import java.util.random.RandomGenerator;

/** Takes random symbols from a generator, and permutes values by counting backwards. */
record FakeTemplateContext(String node, long epoch, RandomGenerator generator, long permutedMax)
    implements TemplateContext {

  @Override
  public int random(int bound) {
    return generator.nextInt(bound);
  }

  @Override
  public long permuted(long value) {
    return permutedMax - value;
  }
}
