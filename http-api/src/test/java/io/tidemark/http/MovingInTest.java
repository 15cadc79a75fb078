package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Follows the guide to moving in, and then the one to payments. */
final class MovingInTest extends SharedServer {

  private static final String ORDERS = "Invoice no,Order\n1,order-1";
  private static final String BY_REF = "import-file?column=ref=Order";
  private static final String BY_BOTH = BY_REF + "&column=transaction=Order";

  @BeforeEach
  void createSales() throws Exception {
    createNamespace("sales", GAPLESS);
  }

  private static JsonNode upload(String route, String file) throws Exception {
    return ok(server.post("/v1/namespaces/sales/documents/" + route, file));
  }

  @Test
  void anImportedOrderKeepsItsNumberHoweverItIsRequested() throws Exception {
    assertFalse(upload(BY_BOTH, ORDERS).toString().contains("second number"));

    JsonNode opened =
        ok(server.put("/v1/transactions/order-1", "{\"reserve\":[{\"namespace\":\"sales\"}]}"));
    assertEquals("committed", opened.path("state").asString());
    assertEquals("1", opened.at("/reserved/0/ids/0").asString());
    assertEquals(
        "1",
        ok(server.post("/generate", "{\"namespace\":\"sales\",\"ref\":\"order-1\"}"))
            .path("id")
            .asString());
  }

  @Test
  void anImportWithOnlyRefsWarnsOfTransactions() throws Exception {
    assertTrue(upload(BY_REF, ORDERS).path("warnings").toString().contains("second number"));
  }

  @Test
  void aComparisonAsksOnlyAboutTheMarkAndTakesTheImportsAnswers() throws Exception {
    String file = "id,ref,date,Void\n1,a,1975-01-01,x\n2,b,,x\n3,c,,x\n4,d,,ONWAAR";
    String confirmed = "?allow_unusual_dates=true&allow_mostly_cancelled=true";
    String answered = confirmed + "&state=ONWAAR=issued";

    JsonNode problems = upload("import-file", file).path("problems");
    assertEquals(3, problems.size());
    JsonNode asked = upload("reconcile", file).path("problems");
    assertEquals(1, asked.size());
    assertEquals(problems.get(2), asked.get(0));
    assertTrue(
        upload("import-file" + confirmed, file)
            .at("/suggested_options/0/needs_answer")
            .asBoolean());
    assertEquals(3, upload("import-file" + answered, file).path("cancelled").asInt());
    assertEquals(4, upload("reconcile" + answered, file).path("matching").asInt());
  }
}
