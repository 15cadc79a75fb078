package io.tidemark.template;

import io.tidemark.period.Recurrence;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A cache of compiled templates. Each request with an idempotency key needs its rule's template
 * several times, on every node. Caching never affects results. Thread-safe.
 */
public final class RecentTemplates {

  /** The cache is cleared at this size; templates in use are soon compiled again. */
  static final int COUNT_MAX = 1_000;

  private final Map<Source, Template> known = new ConcurrentHashMap<>();

  private record Source(String text, Recurrence recurrence) {}

  /** As {@link Template#compile(String, Recurrence)}. */
  public Template compile(String text, Recurrence recurrence) throws MalformedTemplateException {
    Source source = new Source(text, recurrence);
    Template template = known.get(source);
    if (template == null) {
      template = Template.compile(text, recurrence);
      if (known.size() >= COUNT_MAX) {
        known.clear();
      }
      known.put(source, template);
    }
    return template;
  }
}
