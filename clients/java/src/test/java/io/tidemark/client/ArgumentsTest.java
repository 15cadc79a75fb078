package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.client.TransactionRequest.Item;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A missing value is never sent as if it had not been given. */
final class ArgumentsTest {

  static List<Consumer<String>> uses() {
    TidemarkClient client = new FakeTidemark().client();
    IdRequest request = IdRequest.of("orders");
    Item item = Item.of("orders");
    ImportedDocument imported = ImportedDocument.of("1");
    return List.of(
        IdRequest::of,
        IdRequest::ofFormat,
        request::ref,
        request::once,
        request::series,
        request::corrects,
        namespace -> request.corrects(namespace, "1"),
        TransactionRequest::named,
        Item::of,
        item::series,
        item::corrects,
        namespace -> item.corrects(namespace, "1"),
        ImportedDocument::of,
        imported::ref,
        imported::transaction,
        imported::corrects,
        ref -> client.generateFor("orders", ref),
        ref -> client.find("orders", ref),
        client::ids,
        client::commit,
        client::transaction);
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("uses")
  void nullAndEmptyTextAreRefused(Consumer<String> use) {
    assertThrows(NullPointerException.class, () -> use.accept(null));
    String message =
        assertThrows(IllegalArgumentException.class, () -> use.accept("")).getMessage();
    assertTrue(message.endsWith(" must not be empty"), message);
  }

  @Test
  void theNoteOfATransactionMayBeEmpty() {
    assertEquals(
        "{\"ref\":\"\",\"reserve\":[]}", TransactionRequest.named("a").ref("").call().body());
  }
}
