package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.TransactionRequest.Item;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A missing ref, key or name is refused, and other missing text counts as absent. */
final class ArgumentsTest {
  private final TidemarkClient client = new FakeTidemark().client();
  private final IdRequest request = IdRequest.of("orders");
  private final Item item = Item.of("orders");
  private final ImportedDocument imported = ImportedDocument.of("1");

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void aNullRefKeyNameOrCorrectedIdIsRefused() {
    List<Consumer<String>> uses =
        List.of(
            IdRequest::of,
            IdRequest::ofFormat,
            request::ref,
            request::once,
            request::corrects,
            TransactionRequest::named,
            Item::of,
            item::corrects,
            ImportedDocument::of,
            imported::ref,
            imported::transaction,
            imported::corrects,
            ref -> client.generateFor("orders", ref),
            ref -> client.find("orders", ref),
            client::ids,
            client::commit,
            client::transaction);
    for (int i = 0; i < uses.size(); i++) {
      Consumer<String> use = uses.get(i);
      assertThrows(NullPointerException.class, () -> use.accept(null), "use " + i);
    }
  }

  @Test
  void anEmptyKeyOrTransactionNameIsRefused() {
    for (Consumer<String> use :
        List.<Consumer<String>>of(request::once, TransactionRequest::named)) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> use.accept("")).getMessage();
      assertTrue(message.endsWith(" must not be empty"), message);
    }
  }

  @Test
  void otherEmptyTextFailsTheCallsFuture() {
    AsyncTidemarkClient async = client.async();
    List<Function<String, CompletableFuture<?>>> calls =
        List.of(
            ref -> async.generate(request.ref(ref)),
            ref -> async.find("orders", ref),
            namespace -> async.find(namespace, "a"),
            async::commit,
            async::transaction);
    for (Function<String, CompletableFuture<?>> call : calls) {
      Throwable failure = assertThrows(CompletionException.class, call.apply("")::join).getCause();
      TidemarkException problem = assertInstanceOf(TidemarkException.class, failure);
      assertEquals("request_invalid", problem.code());
      assertEquals(TidemarkException.Kind.REFUSED, problem.kind());
    }
    assertThrows(TidemarkException.class, () -> client.generateFor("orders", ""));
  }

  @Test
  void emptyFieldsAreSentForTheNodeToRefuse() {
    assertEquals(
        "{\"namespace\":\"\",\"series\":\"\",\"corrects\":\"\",\"corrects_namespace\":\"\"}",
        IdRequest.of("").series("").corrects("", "").call().body());
    assertEquals(
        "{\"id\":\"\",\"ref\":\"\",\"transaction\":\"\"}",
        ImportedDocument.of("").ref("").transaction("").toString());
  }

  @Test
  void aSeriesANoteAndTheCorrectedNamespaceMayBeNull() {
    String fields =
        "{\"namespace\":\"orders\",\"series\":null,\"corrects\":\"1\",\"corrects_namespace\":null}";

    assertEquals(fields, request.series(null).corrects(null, "1").call().body());
    assertEquals(
        "{\"ref\":null,\"reserve\":[" + fields + "]}",
        TransactionRequest.named("a")
            .ref(null)
            .item(item.series(null).corrects(null, "1"))
            .call()
            .body());
    assertEquals(
        "{\"id\":\"1\",\"corrects\":\"2\",\"corrects_namespace\":null}",
        imported.corrects(null, "2").toString());
  }

  @Test
  void theNoteOfATransactionMayBeEmpty() {
    assertEquals(
        "{\"ref\":\"\",\"reserve\":[]}", TransactionRequest.named("a").ref("").call().body());
  }
}
