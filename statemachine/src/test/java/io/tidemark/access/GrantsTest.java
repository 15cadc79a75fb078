package io.tidemark.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class GrantsTest {

  private static Grants grants(Role role, String... patterns) {
    return new Grants(
        List.of(new Grant(role, Arrays.stream(patterns).map(NamePattern::new).toList())));
  }

  @ParameterizedTest
  @CsvSource({
    "orders, orders, true",
    "orders, orders.eu, false",
    "orders*, orders, true",
    "orders*, orders.eu, true",
    "orders*, order, false",
    "*, anything, true"
  })
  void aPatternMatchesOneNamespaceOrAPrefix(String pattern, String name, boolean matches) {
    assertEquals(matches, new NamePattern(pattern).matches(name));
  }

  @ParameterizedTest
  @CsvSource({"''", "or*ers", "**", "Orders", "-a", "a b", "ordérs"})
  void invalidPatternsAreRejected(String text) {
    assertFalse(NamePattern.isValid(text));
    assertThrows(IllegalArgumentException.class, () -> new NamePattern(text));
  }

  @Test
  void aRoleAppliesOnlyToTheNamespacesOfItsGrant() {
    Grants issuer = grants(Role.ISSUER, "orders*", "invoices");

    assertTrue(issuer.allow(Permission.ISSUE, "orders.eu"));
    assertTrue(issuer.allow(Permission.ISSUE, "invoices"));
    assertTrue(issuer.allow(Permission.ISSUE, null));
    assertFalse(issuer.allow(Permission.ISSUE, "refunds"));
    assertFalse(issuer.allow(Permission.MANAGE, "orders.eu"));
    assertFalse(Grants.NONE.allow(Permission.ISSUE, null));
  }

  @Test
  void tenantWideOperationsNeedAGrantOnAllNamespaces() {
    assertTrue(grants(Role.ADMIN, "*").allow(Permission.KEYS, null));
    assertFalse(grants(Role.ADMIN, "orders*").allow(Permission.KEYS, null));
    assertThrows(IllegalArgumentException.class, () -> grants(Role.OPERATOR, "orders*"));
  }

  @ParameterizedTest
  @EnumSource(Permission.class)
  void rootHasEveryPermission(Permission permission) {
    assertTrue(Grants.ROOT.allow(permission, "any"));
    assertTrue(Grants.ROOT.isRoot());
  }

  @Test
  void aCallerCannotGrantMoreThanItHas() {
    Grants admin = grants(Role.ADMIN, "*");

    assertTrue(admin.cover(grants(Role.ISSUER, "orders*")));
    assertTrue(admin.cover(admin));
    assertFalse(admin.cover(Grants.ROOT));
    assertFalse(admin.cover(grants(Role.OPERATOR, "*")));
    assertFalse(grants(Role.ADMIN, "orders*").cover(grants(Role.ISSUER, "*")));
    assertFalse(grants(Role.ADMIN, "orders*").cover(grants(Role.ISSUER, "order*")));
    assertTrue(grants(Role.ADMIN, "order*").cover(grants(Role.ISSUER, "orders*", "order")));
    assertTrue(Grants.ROOT.cover(Grants.ROOT));
    assertFalse(admin.cover(grants(Role.CONFIG_READER, "*")));
    assertFalse(grants(Role.CONFIG_READER, "*").cover(grants(Role.CONFIG_WRITER, "*")));
    assertFalse(grants(Role.CONFIG_WRITER, "*").cover(grants(Role.READER, "*")));
    assertTrue(grants(Role.CONFIG_WRITER, "*").cover(grants(Role.CONFIG_READER, "*")));
  }
}
