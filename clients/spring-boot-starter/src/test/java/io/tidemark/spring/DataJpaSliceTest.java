package io.tidemark.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.tidemark.spring.TidemarkAutoConfigurationTest.Purchase;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.lang.annotation.Annotation;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.annotation.AnnotationDescription;
import net.bytebuddy.dynamic.DynamicType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Runs a {@code @DataJpaTest}. The annotation's package differs between Spring Boot 3 and 4, so the
 * annotated class is generated.
 */
public final class DataJpaSliceTest {
  private static final String BOOT_3 =
      "org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest";
  private static final String BOOT_4 =
      "org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest";

  @TempDir private Path classes;

  /** What the generated test class extends. */
  public static class Slice {
    @Autowired ConfigurableApplicationContext context;
  }

  @Test
  void withoutAClusterIdsComeFromMemory() throws Exception {
    assertEquals(1_000_000_001, persistedId());
  }

  @Test
  void aConfiguredClusterIsUsedUnlessTheTestOptsOut() throws Exception {
    try (FakeNode node = new FakeNode(HttpServer.create())) {
      String urls = "tidemark.urls[0]=" + node.url();
      assertEquals(1_000_000_001, persistedId(urls, "tidemark.test.in-memory-ids=true"));
      assertTrue(node.hasIssued(persistedId(urls)));
    }
  }

  private long persistedId(String... properties) throws Exception {
    Class<? extends Annotation> dataJpaTest =
        Class.forName(ClassUtils.isPresent(BOOT_3, null) ? BOOT_3 : BOOT_4)
            .asSubclass(Annotation.class);
    DynamicType generated =
        new ByteBuddy()
            .subclass(Slice.class)
            .annotateType(
                AnnotationDescription.Builder.ofType(dataJpaTest)
                    .defineArray("properties", properties)
                    .define("showSql", false)
                    .build())
            .make();
    generated.saveIn(classes.toFile()); // Spring reads the class file.
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, usual)) {
      Thread.currentThread().setContextClassLoader(loader);
      return persistedId(
          loader
              .loadClass(generated.getTypeDescription().getName())
              .asSubclass(Slice.class)
              .getConstructor()
              .newInstance());
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }

  private static long persistedId(Slice test) throws Exception {
    Class<?> manager = Class.forName("org.springframework.test.context.TestContextManager");
    manager
        .getMethod("prepareTestInstance", Object.class)
        .invoke(manager.getConstructor(Class.class).newInstance(test.getClass()), test);
    try (ConfigurableApplicationContext context = test.context;
        EntityManager entities =
            context.getBean(EntityManagerFactory.class).createEntityManager()) {
      Purchase purchase = new Purchase();
      entities.getTransaction().begin();
      entities.persist(purchase);
      entities.getTransaction().commit();
      return purchase.id;
    }
  }
}
