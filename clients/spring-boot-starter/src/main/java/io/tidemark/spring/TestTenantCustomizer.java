package io.tidemark.spring;

import io.tidemark.client.TestTenant;
import io.tidemark.client.TidemarkTest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;
import org.springframework.util.ClassUtils;

/**
 * Points the context of a class with {@link TidemarkTest} at its tenant.
 *
 * <p>The tenant is part of the key in Spring's cache, so each class has a context of its own. A
 * shared one would still have the IDs that an earlier class prefetched, and its embedded database
 * would have rows with the numbers that the new tenant is about to issue.
 */
record TestTenantCustomizer(TestTenant tenant) implements ContextCustomizer {

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    Map<String, Object> properties =
        Map.ofEntries(
            Map.entry("tidemark.urls", tenant.url()),
            Map.entry("tidemark.api-key", tenant.apiKey()),
            Map.entry("tidemark.test.fake", false),
            Map.entry("tidemark.test.in-memory-ids", false));
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("tidemarkTest", properties));
    context.getBeanFactory().registerSingleton("tidemarkTestTenant", tenant);
  }

  private static @Nullable TidemarkTest settingsOf(Class<?> testClass) {
    return AnnotatedElementUtils.findMergedAnnotation(testClass, TidemarkTest.class);
  }

  /** Named in spring.factories. */
  static final class Factory implements ContextCustomizerFactory {

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
        Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
      TidemarkTest settings = settingsOf(testClass);
      if (settings != null) {
        return new TestTenantCustomizer(TestTenant.of(testClass, settings));
      }
      return ClassUtils.isInnerClass(testClass)
          ? createContextCustomizer(testClass.getEnclosingClass(), attributes)
          : null;
    }
  }

  /** Closes the context after its class, because no other can use it. Named in spring.factories. */
  static final class Closer implements TestExecutionListener, Ordered {

    /** The lowest order runs last after a class, and other listeners may load the context. */
    private static final int ORDER = 1;

    @Override
    public int getOrder() {
      return ORDER;
    }

    @Override
    public void afterTestClass(TestContext test) {
      if (settingsOf(test.getTestClass()) != null) {
        test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
      }
    }
  }
}
