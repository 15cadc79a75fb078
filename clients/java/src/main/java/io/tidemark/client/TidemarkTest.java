package io.tidemark.client;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a JUnit test class a new tenant on a real node, so that its counters start at 1.
 *
 * <pre>{@code
 * @TidemarkTest(definitions = "ids.yaml")
 * class InvoiceTest {
 *   @Test
 *   void theFirstInvoice(TidemarkClient client) {
 *     assertEquals("INV-1", client.generateFor("invoices", "order-1"));
 *   }
 * }
 * }</pre>
 *
 * <p>Constructors and methods can take a {@link TidemarkClient} or a {@link TestTenant}. With the
 * Spring Boot starter, both are also beans of the test's context. Nested classes share the tenant,
 * unless they have this annotation themselves.
 *
 * <p>The classes that name the same file share one node, which ends with the JVM. Its command
 * {@code tidemark} is found in the directory that the system property {@code tidemark.home} or the
 * variable {@code TIDEMARK_HOME} names, or else on the {@code PATH}.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(TidemarkExtension.class)
public @interface TidemarkTest {

  /**
   * A file of definitions: a path, or {@code classpath:} and a resource. The new tenant gets the
   * namespaces and quotas of a tenant in it. Without a file, it has none.
   */
  String definitions() default "";

  /** Which tenant of the file is copied. Needed only if several have namespaces. */
  String tenant() default "";
}
