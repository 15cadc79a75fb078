package io.tidemark.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.client.DocumentFilter;
import io.tidemark.client.FakeTidemark;
import io.tidemark.client.TidemarkClient;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** The invoice table and the register agree, whichever step fails. */
final class InvoiceNumberingTest {
  private final EmbeddedDatabase source =
      new EmbeddedDatabaseBuilder()
          .setType(EmbeddedDatabaseType.H2)
          .generateUniqueName(true)
          .build();
  private final JdbcClient database = JdbcClient.create(source);
  private final JdbcTransactionManager transactions = new JdbcTransactionManager(source);
  private final TransactionTemplate checkout = new TransactionTemplate(transactions);
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final InvoiceNumbering invoices;

  @EnableTransactionManagement
  static class Transactions {}

  InvoiceNumberingTest() {
    database
        .sql(
            "CREATE TABLE invoice (id uuid PRIMARY KEY, order_id bigint UNIQUE,"
                + " number varchar UNIQUE, created_at timestamp DEFAULT now())")
        .update();
    TestPropertyValues.of("tidemark.test.fake=true").applyTo(context);
    context.registerBean(JdbcClient.class, () -> database);
    context.registerBean(JdbcTransactionManager.class, () -> transactions);
    context.register(Transactions.class, InvoiceNumbering.class, TidemarkAutoConfiguration.class);
    context.refresh();
    invoices = context.getBean(InvoiceNumbering.class);
  }

  @AfterEach
  void close() {
    context.close();
    source.shutdown();
  }

  private UUID commit(long order) {
    return checkout.execute(status -> invoices.create(order));
  }

  private List<String> register() {
    return context
        .getBean(TidemarkClient.class)
        .documents("invoices")
        .page(DocumentFilter.all(), "")
        .documents()
        .stream()
        .map(document -> document.id() + " " + document.ref().orElseThrow())
        .toList();
  }

  private void assertBothHave(int count) {
    String rows = "SELECT concat(number, ' invoice-', id) FROM invoice ORDER BY number";
    assertEquals(register(), database.sql(rows).query(String.class).list());
    assertEquals(count, register().size());
  }

  @Test
  void aRollbackCostsNoNumber() {
    UUID lost =
        checkout.execute(status -> {
          status.setRollbackOnly();
          return invoices.create(1);
        });
    invoices.number(lost);
    invoices.number(commit(1));

    assertBothHave(1);
  }

  @Test
  void numberingBeforeTheCommitIsRefused() {
    assertThrows(
        IllegalTransactionStateException.class,
        () -> checkout.executeWithoutResult(status -> invoices.number(invoices.create(1))));

    assertBothHave(0);
  }

  @Test
  void theSweepCatchesUpAfterACrashOrAFailedRequest() {
    commit(1);
    TidemarkClient closed = context.getBean(FakeTidemark.class).client();
    closed.close();
    new InvoiceNumbering(database, closed).number(commit(2));
    assertEquals(List.of(), register());

    invoices.sweep();

    assertBothHave(2);
  }

  @Test
  void theSweepRecoversANumberThatWasNotStored() {
    database.sql("ALTER TABLE invoice ADD CONSTRAINT broken CHECK (number IS NULL)").update();
    invoices.number(commit(1));
    assertEquals(1, register().size());
    database.sql("ALTER TABLE invoice DROP CONSTRAINT broken").update();
    invoices.number(commit(2));

    invoices.sweep();

    assertBothHave(2);
  }
}
