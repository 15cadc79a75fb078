package io.tidemark.template;

import io.tidemark.period.Recurrence;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compiles templates, but not the same one again and again: each request with a key needs that of
 * its rule several times, on every node. What is kept changes no result. Safe for use by many
 * threads.
 */
public final class RecentTemplates {

  /** With so many, all are forgotten; those in use soon come back. */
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
