package io.tidemark.client;

import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link TidemarkTest}. It uses only what JUnit 5 and 6 have in common. */
final class TidemarkExtension implements BeforeAllCallback, AfterAllCallback, ParameterResolver {
  private static final String SPRING_EXTENSION =
      "org.springframework.test.context.junit.jupiter.SpringExtension";

  @Override
  public void beforeAll(ExtensionContext context) {
    var _ = tenant(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    TestTenant.release(context.getRequiredTestClass());
  }

  /** JUnit fails if two extensions offer a parameter, so this leaves Spring what it may inject. */
  @Override
  public boolean supportsParameter(ParameterContext asked, ExtensionContext context) {
    Parameter parameter = asked.getParameter();
    return (parameter.getType() == TidemarkClient.class || parameter.getType() == TestTenant.class)
        && parameter.getAnnotations().length == 0
        && !(asked.getDeclaringExecutable() instanceof Constructor<?> && usesSpring(context));
  }

  @Override
  public Object resolveParameter(ParameterContext asked, ExtensionContext context) {
    TestTenant tenant = tenant(context);
    return asked.getParameter().getType() == TestTenant.class ? tenant : tenant.client();
  }

  /** Returns the tenant of the innermost class that has the annotation. */
  private static TestTenant tenant(ExtensionContext context) {
    Class<?> testClass = context.getRequiredTestClass();
    return AnnotationSupport.findAnnotation(testClass, TidemarkTest.class)
        .map(settings -> TestTenant.of(testClass, settings))
        .orElseGet(() -> tenant(context.getParent().orElseThrow()));
  }

  private static boolean usesSpring(ExtensionContext context) {
    Optional<Class<?>> testClass = context.getTestClass();
    return testClass.isPresent()
        && (AnnotationSupport.findRepeatableAnnotations(testClass.get(), ExtendWith.class).stream()
                .flatMap(extensions -> Arrays.stream(extensions.value()))
                .anyMatch(extension -> extension.getName().equals(SPRING_EXTENSION))
            || usesSpring(context.getParent().orElseThrow()));
  }
}
