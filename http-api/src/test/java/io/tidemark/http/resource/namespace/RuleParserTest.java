package io.tidemark.http.resource.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.json.JsonFields;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class RuleParserTest {

  @Test
  void responseFieldsThatReleasedProgramsDoNotRemoveAreIgnored() throws Exception {
    String body = "{\"kind\":\"ulid\",\"former_retention\":{\"retention\":null},\"previous\":{}}";

    NamespaceBody parsed =
        RuleParser.parse(
            new NamespaceName("a"), JsonFields.parse(body.getBytes(StandardCharsets.UTF_8)));

    assertEquals(NamespaceRule.of(Kind.ULID), parsed.rule());
  }
}
