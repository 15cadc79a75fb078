package io.tidemark.http.api.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.value.FieldFault;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.RecordBinder;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class AccessRecordsTest {

  private static void assertReports(Class<?> type, String body, String message) throws Exception {
    JsonFields fields = JsonFields.parse(body.getBytes(UTF_8));
    var _ = RecordBinder.bind(fields, type);
    List<String> details = fields.errors().stream().map(FieldFault::detail).toList();
    assertTrue(details.stream().anyMatch(detail -> detail.endsWith(message)), details::toString);
  }

  /** The messages are in annotations, so they can't be computed from the enums. */
  @Test
  void theErrorForAMissingFieldListsAllValues() throws Exception {
    assertReports(AccessRequest.class, "{}", "is required: " + ApiNames.list(AccessMode.class));
    assertReports(AccessCheck.class, "{}", "is required: " + ApiNames.list(Permission.class));
    assertReports(RoleGrant.class, "{}", "is required: one of " + ApiNames.list(Role.class));
    String algorithms = String.join(", ", new TreeSet<>(TokenIssuer.ALGORITHMS));
    assertReports(TokenIssuerRequest.class, "{}", "one or more of " + algorithms);
  }

  @Test
  void theNamespaceQuotaMayBeAStringButIsWrittenAsANumber() throws Exception {
    JsonFields fields = JsonFields.parse("{\"namespaces\":\"7\"}".getBytes(UTF_8));
    assertEquals(
        "{\"ids_per_second\":null,\"ids_per_day\":null,\"namespaces\":7}",
        new String(ApiJson.write(RecordBinder.bind(fields, TenantQuotas.class)), UTF_8));
  }

  @Test
  void toStringOmitsSecrets() throws Exception {
    String json = "{\"key\":\"hunter2\",\"token\":\"hunter2\",\"proof\":\"hunter2\"}";
    for (Class<?> type : List.of(Key.class, Token.class, RootKeyRequest.class)) {
      assertFalse(
          ApiJson.MAPPER.readValue(json, type).toString().contains("hunter2"), type::getName);
    }
  }
}
