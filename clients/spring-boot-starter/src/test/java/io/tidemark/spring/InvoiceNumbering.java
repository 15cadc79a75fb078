package io.tidemark.spring;

import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Service
class InvoiceNumbering {
  private static final Logger LOG = LoggerFactory.getLogger(InvoiceNumbering.class);

  private final JdbcClient database;
  private final TidemarkClient tidemark;

  InvoiceNumbering(JdbcClient database, TidemarkClient tidemark) {
    this.database = database;
    this.tidemark = tidemark;
  }

  /** Call this in the checkout's transaction. A rollback costs no number. */
  @Transactional(propagation = Propagation.MANDATORY)
  public UUID create(long orderId) {
    UUID id = UUID.randomUUID();
    database.sql("INSERT INTO invoice (id, order_id) VALUES (?, ?)").params(id, orderId).update();
    return id;
  }

  /** Call this after the commit. If it fails or never runs, the sweep catches up. */
  @Transactional(propagation = Propagation.NEVER)
  public void number(UUID id) {
    try {
      String pending = "SELECT count(*) FROM invoice WHERE id = ? AND number IS NULL";
      if (database.sql(pending).param(id).query(Long.class).single() > 0) {
        String number = tidemark.generateFor("invoices", "invoice-" + id);
        database.sql("UPDATE invoice SET number = ? WHERE id = ?").params(number, id).update();
      }
    } catch (TidemarkException | DataAccessException e) {
      LOG.warn("Invoice {} has no number yet", id, e);
    }
  }

  /** Needs {@code @EnableScheduling}. Several instances may sweep at once. */
  @Scheduled(fixedDelayString = "PT1M")
  public void sweep() {
    String pending = "SELECT id FROM invoice WHERE number IS NULL ORDER BY created_at";
    database.sql(pending).query(UUID.class).list().forEach(this::number);
  }
}
