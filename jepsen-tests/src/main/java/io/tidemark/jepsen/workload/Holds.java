package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Register;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.nemesis.Fault;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Invoices across restores from a stale backup. Clients number invoices in a namespace that the
 * restore holds, and keep their own books. At the end, these are imported and the namespace is
 * resumed. Clients also number invoices for future days, whose lines the backup may never have
 * seen.
 */
final class Holds implements Workload {
  private static final RegisterCalls BOOKED = new RegisterCalls(Fault.HELD_NAMESPACE, "");

  /** The prefix tells the availability checker that each request needs a quorum. */
  private static final String EARLY = "m-early";

  private static final int DAYS_AHEAD_MAX = 300;

  /** How often a step numbers an invoice for the books. */
  private static final int BOOKED_EVERY = 4;

  private final long startNanos = System.nanoTime();
  private final LocalDate firstDay = LocalDate.now(ZoneOffset.UTC).plusDays(2);
  private final AtomicInteger invoices = new AtomicInteger();
  private final Map<String, String> books = new ConcurrentHashMap<>();

  @Override
  public String name() {
    return "holds";
  }

  @Override
  public boolean supports(Fault.Need need) {
    return need == Fault.Need.HOLD || !need.restores();
  }

  @Override
  public List<Rule> namespaces() {
    return List.of(
        new Rule(
            BOOKED.namespace(),
            "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"INV-{seq:12}\"}"),
        new Rule(
            EARLY,
            """
            {"kind":"sequence","mode":"monotonic","template":"{date:yyyyMMdd}-{seq}",
             "reset":"daily","early":"365d"}\
            """));
  }

  @Override
  public void step(Session session) {
    if (session.random().nextInt(BOOKED_EVERY) == 0) {
      String ref = "invoice-" + invoices.incrementAndGet();
      String id = BOOKED.issue(session, ref);
      if (id != null) {
        books.put(ref, id);
      }
      return;
    }
    // One more day is in use each second, so some are first used after any backup.
    long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    long days = session.random().nextLong(Math.min(seconds, DAYS_AHEAD_MAX) + 1);
    Calls.generateDated(session, EARLY, firstDay.plusDays(days));
  }

  @Override
  public void finish(Session session) {
    books.forEach((ref, id) -> BOOKED.importOne(session, ref, id));
    // The books are complete, but may have nothing that the backup lacks.
    session.call(
        "resume",
        BOOKED.selector(),
        client -> client.post(BOOKED.path("/resume"), "{\"nothing_else_issued\":true}"),
        reply -> reply.isOk() ? BOOKED.selector() : null);
    BOOKED.auditLine(session);
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), new Register());
  }
}
