package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.grpc.GrpcProtos;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails on changes of Ratis that would compile, but bypass a guard. {@code
 * docs/internals/dependencies.md} says what to check for each.
 */
final class RatisContactsTest {

  private static final Path PINNED = Path.of("src/test/resources/ratis");
  private static final Path FOUND = Path.of("target/ratis");

  @ParameterizedTest
  @ValueSource(
      classes = {
        RaftServer.class, GrpcServices.class, RaftServerAsynchronousProtocol.class, RpcType.class,
            GrpcFactory.class,
        LogAppender.class, AwaitForSignal.class, RaftStorageMetadataFile.class,
            BaseStateMachine.class, StateMachineStorage.class
      })
  void aWrappedTypeHasExactlyThePinnedMethods(Class<?> type) throws IOException {
    assertPinned(
        type.getSimpleName(),
        Arrays.stream(type.getMethods())
            .filter(method -> !Modifier.isStatic(method.getModifiers()) && !method.isSynthetic())
            .filter(method -> method.getDeclaringClass() != Object.class)
            .map(RatisContactsTest::signature));
  }

  @Test
  void peersSendExactlyThePinnedRequests() throws IOException {
    String service = "RaftServerProtocolService";
    assertPinned(
        service,
        GrpcProtos.getDescriptor().findServiceByName(service).getMethods().stream()
            .map(rpc ->
                "%s(%s): %s"
                    .formatted(
                        rpc.getName(),
                        rpc.getInputType().getName(),
                        rpc.getOutputType().getName())));
  }

  @Test
  void everyPrivateMemberResolves() {
    assertDoesNotThrow(RatisInternals::resolve);
  }

  /** A member can keep its signature and change its meaning, such as the lock that guards it. */
  @Test
  void theClassesOfThePrivateMembersHaveThePinnedCode() throws Exception {
    Set<String> checksums = new HashSet<>();
    for (Field constant : RatisInternals.class.getDeclaredFields()) {
      constant.setAccessible(true);
      if (constant.get(null) instanceof Member reached) {
        Class<?> owner = outermost(reached.getDeclaringClass());
        checksums.add(owner.getName() + " " + checksum(owner));
      }
    }
    assertPinned(
        "private-members",
        checksums.stream(),
        "compare the old and new source of each class, and reread the users of its members in"
            + " RatisInternals and their pitfalls (see docs/internals/dependencies.md)");
  }

  @Test
  void aMemberThatIsMissingOrHasAnotherTypeIsNamed() {
    String owner = "util.PeerProxyMap";
    assertNames("util.Gone", () -> RatisInternals.field("util.Gone", "peers", List.class));
    assertNames(".gone", () -> RatisInternals.field(owner, "gone", List.class));
    assertNames(".peers has type", () -> RatisInternals.field(owner, "peers", List.class));
    assertNames(".close", () -> RatisInternals.method(owner, "close", void.class, int.class));
    assertNames(".close has type", () -> RatisInternals.method(owner, "close", int.class));
  }

  private static void assertNames(String member, Executable lookup) {
    String message = assertThrows(LinkageError.class, lookup).getMessage();
    assertTrue(message.contains(member), message);
  }

  private static String signature(Method method) {
    return "%s(%s): %s%s"
        .formatted(
            method.getName(),
            Arrays.stream(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ")),
            method.getReturnType().getSimpleName(),
            method.isDefault() ? ", default" : "");
  }

  private static Class<?> outermost(Class<?> type) {
    return type.getEnclosingClass() == null ? type : outermost(type.getEnclosingClass());
  }

  /** Covers the nested and anonymous classes too. */
  private static String checksum(Class<?> type) throws IOException, URISyntaxException {
    Path location = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    String name = type.getName().replace('.', '/');
    try (JarFile jar = new JarFile(location.toFile())) {
      CRC32 all = new CRC32();
      jar.stream()
          .filter(file ->
              file.getName().equals(name + ".class") || file.getName().startsWith(name + "$"))
          .map(file -> file.getName() + " " + file.getCrc())
          .sorted()
          .forEach(line -> all.update(line.getBytes(StandardCharsets.UTF_8)));
      return "%08x".formatted(all.getValue());
    }
  }

  private static void assertPinned(String name, Stream<String> signatures) throws IOException {
    assertPinned(name, signatures, "adapt the guards");
  }

  private static void assertPinned(String name, Stream<String> lines, String advice)
      throws IOException {
    List<String> found = lines.distinct().sorted().toList();
    Path written = Files.write(Files.createDirectories(FOUND).resolve(name + ".txt"), found);
    Path file = PINNED.resolve(written.getFileName());
    List<String> pinned = Files.readAllLines(file);
    assertEquals(
        List.of(),
        Stream.concat(
                found.stream().filter(line -> !pinned.contains(line)).map("added "::concat),
                pinned.stream().filter(line -> !found.contains(line)).map("removed "::concat))
            .toList(),
        "%s has changed; %s, then copy %s to %s".formatted(name, advice, written, file));
  }
}
