package io.tidemark.template;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.period.Recurrence;
import io.tidemark.period.Reset;
import org.junit.jupiter.api.Test;

final class RecentTemplatesTest {

  private static final String INVOICE = "INV-{date:yyyy}-{seq:6}";
  private static final Recurrence YEARLY = Recurrence.of(Reset.YEARLY);

  private final RecentTemplates templates = new RecentTemplates();

  @Test
  void aTemplateIsCachedUntilOthersEvictIt() throws MalformedTemplateException {
    Template first = templates.compile(INVOICE, YEARLY);
    assertSame(first, templates.compile(INVOICE, YEARLY));

    for (int i = 0; i < RecentTemplates.COUNT_MAX; i++) {
      templates.compile(i + INVOICE, YEARLY);
    }
    assertNotSame(first, templates.compile(INVOICE, YEARLY));
  }

  @Test
  void aTemplateValidatedForOneResetIsNotReusedForAnother() throws MalformedTemplateException {
    templates.compile(INVOICE, YEARLY);

    assertThrows(
        MalformedTemplateException.class,
        () -> templates.compile(INVOICE, Recurrence.of(Reset.DAILY)));
  }
}
