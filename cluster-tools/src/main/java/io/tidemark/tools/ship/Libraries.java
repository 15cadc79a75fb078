package io.tidemark.tools.ship;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads the libraries that only this command needs, which are not on the server's class path. */
final class Libraries {

  private static final String FOLDER = "lib/ship";
  private static final String KAFKA = "io.tidemark.tools.ship.kafka.";

  private Libraries() {}

  /** One loader serves all connections. */
  private static final class Postgres {
    static final String ANY_URL = "jdbc:postgresql://localhost/";
    static final ClassLoader LOADER = loader();

    static Driver driver() throws SQLException {
      for (Driver driver : ServiceLoader.load(Driver.class, LOADER)) {
        if (driver.acceptsURL(ANY_URL)) {
          return driver;
        }
      }
      throw new SQLException("no driver for it is in %s of the distribution".formatted(FOLDER));
    }
  }

  /** Connects to PostgreSQL. */
  static Connection connect(String url, Properties properties) throws SQLException {
    return Postgres.driver().connect(url, properties);
  }

  /** Returns the names of the properties that PostgreSQL's driver reads. */
  static Set<String> postgresProperties() {
    try {
      return Stream.of(Postgres.driver().getPropertyInfo(Postgres.ANY_URL, new Properties()))
          .map(property -> property.name)
          .collect(Collectors.toSet());
    } catch (SQLException e) {
      throw new IllegalStateException("PostgreSQL: " + e.getMessage(), e);
    }
  }

  /**
   * Creates a Kafka target. Also sets this thread's context class loader permanently, so that the
   * Kafka client can load classes named in its settings, such as login modules.
   *
   * @param address the address from the command line
   * @param settings the properties for all Kafka clients
   * @throws IllegalArgumentException if the address is invalid
   */
  static Target kafka(String address, Properties settings) {
    ClassLoader loader = loader();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      TargetMaker maker =
          loader
              .loadClass(KAFKA + "KafkaTargetMaker")
              .asSubclass(TargetMaker.class)
              .getConstructor()
              .newInstance();
      return maker.make(address, settings);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the distribution is incomplete", e);
    }
  }

  /** Creates a class loader for the libraries. It is never closed. */
  private static ClassLoader loader() {
    ClassLoader own = Objects.requireNonNull(Libraries.class.getClassLoader());
    try {
      Path jar =
          Path.of(Libraries.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      Path folder = jar.resolveSibling(FOLDER);
      if (!Files.isDirectory(folder)) {
        return own;
      }
      try (Stream<Path> jars = Files.list(folder)) {
        return new Loader(
            Stream.concat(Stream.of(jar), jars)
                .map(Path::toUri)
                .map(Libraries::url)
                .toArray(URL[]::new),
            own);
      }
    } catch (URISyntaxException | IOException e) {
      throw new IllegalStateException("the distribution can't be read", e);
    }
  }

  private static URL url(URI uri) {
    try {
      return uri.toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Loads our Kafka classes child-first, because the parent loader can't see the Kafka library. */
  private static final class Loader extends URLClassLoader {

    Loader(URL[] jars, ClassLoader parent) {
      super(jars, parent);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(KAFKA)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    }
  }
}
