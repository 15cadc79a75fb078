package io.tidemark.replica.ratis;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Every member of Ratis that is reached by reflection. All are resolved together, so a version of
 * Ratis that lacks one stops the node at startup, and not at its first election or move.
 */
final class RatisInternals {

  static final Field STORAGE_META_FILE =
      field(
          "server.storage.RaftStorageImpl",
          "metaFile",
          type("server.storage.RaftStorageImpl$MetaFile"));
  static final Field META_FILE_REFERENCE =
      field("server.storage.RaftStorageImpl$MetaFile", "ref", AtomicReference.class);
  static final Field DIVISION_STATE =
      field("server.impl.RaftServerImpl", "state", type("server.impl.ServerState"));
  static final Field DIVISION_ROLE =
      field("server.impl.RaftServerImpl", "role", type("server.impl.RoleInfo"));
  static final Field DIVISION_LIFE_CYCLE =
      field("server.impl.RaftServerImpl", "lifeCycle", LifeCycle.class);
  private static final Field DIVISION_STARTED =
      field("server.impl.RaftServerImpl", "startComplete", AtomicBoolean.class);
  static final Field ROLE_TIMER =
      field("server.impl.RoleInfo", "followerState", AtomicReference.class);
  static final Field TIMER_STOPPED =
      field("server.impl.FollowerState", "stopped", CompletableFuture.class);
  static final Field ROLE_ELECTION =
      field("server.impl.RoleInfo", "leaderElection", AtomicReference.class);
  static final Field ELECTION_SERVER =
      field(
          "server.impl.LeaderElection",
          "server",
          type("server.impl.LeaderElection$ServerInterface"));
  static final Field VOTE_PHASE =
      field(
          "server.impl.LeaderElection$Phase", "ELECTION", type("server.impl.LeaderElection$Phase"));
  static final Field FOLLOWER_CAUGHT_UP =
      field("server.impl.FollowerInfoImpl", "caughtUp", boolean.class);
  static final Field PROXIES_PEERS = field("util.PeerProxyMap", "peers", Map.class);
  static final Field PROXIES_RESET_LOCK = field("util.PeerProxyMap", "resetLock", Object.class);
  static final Field HEARTBEAT_CHANNEL =
      field("grpc.server.GrpcServerProtocolClient", "hbChannel", ManagedChannel.class);

  static final Method UPDATE_COMMIT_INDEX =
      method(
          "server.impl.ServerState",
          "updateCommitIndex",
          boolean.class,
          long.class,
          long.class,
          boolean.class);
  static final Method SET_CONFIGURATION =
      method("server.impl.ServerState", "setRaftConf", boolean.class, LogEntryProto.class);
  static final Method LAST_ENTRY =
      method("server.impl.ServerState", "getLastEntry", TermIndex.class);
  static final Method VOTED_FOR =
      method("server.impl.ServerState", "getVotedFor", RaftPeerId.class);
  static final Method GRANT_VOTE =
      method("server.impl.ServerState", "grantVote", void.class, RaftPeerId.class);
  static final Method PERSIST_VOTE =
      method("server.impl.ServerState", "persistMetadata", void.class);
  static final Method CHANGE_TO_FOLLOWER =
      method(
          "server.impl.RaftServerImpl",
          "changeToFollower",
          CompletableFuture.class,
          long.class,
          boolean.class,
          boolean.class,
          Object.class,
          AtomicBoolean.class);
  static final Method SET_ROLE =
      method("server.impl.RaftServerImpl", "setRole", void.class, RaftPeerRole.class, Object.class);
  static final Method START_TIMER =
      method(
          "server.impl.RoleInfo",
          "startFollowerState",
          void.class,
          type("server.impl.RaftServerImpl"),
          Object.class);
  static final Method STOP_TIMER =
      method("server.impl.RoleInfo", "shutdownFollowerState", CompletableFuture.class);
  static final Method REMOVE_APPENDERS =
      method("server.impl.LeaderStateImpl", "stopAndRemoveSenders", void.class, Predicate.class);
  static final Method RESET_CONNECT_BACKOFF =
      method("grpc.server.GrpcServerProtocolClient", "resetConnectBackoff", void.class);
  static final Method INIT_ELECTION =
      method(
          "server.impl.LeaderElection$ServerInterface",
          "initElection",
          type("server.impl.LeaderElection$ConfAndTerm"),
          VOTE_PHASE.getType());
  static final Method ELECTION_TIMEOUT =
      method(
          "server.impl.LeaderElection$ServerInterface",
          "getRandomElectionTimeout",
          TimeDuration.class);
  private static final Method RELOAD =
      method("server.impl.StateMachineUpdater", "reload", void.class);

  private RatisInternals() {}

  /** Initializes this class, which throws a {@link LinkageError} if a member has changed. */
  static void resolve() {}

  static Object read(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new LinkageError("can't read " + field, e);
    }
  }

  static void write(Field field, Object owner, Object value) {
    try {
      field.set(owner, value);
    } catch (IllegalAccessException e) {
      throw new LinkageError("can't write " + field, e);
    }
  }

  /** Calls a method, and throws what it throws. */
  static @Nullable Object call(Method method, Object owner, Object... arguments)
      throws IOException {
    try {
      return method.invoke(owner, arguments);
    } catch (IllegalAccessException e) {
      throw new LinkageError("can't call " + method, e);
    } catch (InvocationTargetException e) {
      switch (e.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        case null, default -> throw new IOException(e);
      }
    }
  }

  /** Returns whether the division has read its log, term and vote. */
  static boolean hasStarted(RaftServer.Division division) {
    return ((AtomicBoolean) read(DIVISION_STARTED, division)).get();
  }

  /** Returns whether a frame is in the method that loads an installed snapshot. */
  static boolean isReload(StackTraceElement frame) {
    return frame.getMethodName().equals(RELOAD.getName())
        && frame.getClassName().equals(RELOAD.getDeclaringClass().getName());
  }

  static Field field(String owner, String name, Class<?> expected) {
    try {
      Field field = type(owner).getDeclaredField(name);
      requireType(owner + "." + name, expected, field.getType());
      field.setAccessible(true);
      return field;
    } catch (NoSuchFieldException e) {
      throw missing(owner + "." + name, e);
    }
  }

  static Method method(String owner, String name, Class<?> result, Class<?>... parameters) {
    try {
      Method method = type(owner).getDeclaredMethod(name, parameters);
      requireType(owner + "." + name, result, method.getReturnType());
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw missing(owner + "." + name, e);
    }
  }

  private static Class<?> type(String name) {
    try {
      return Class.forName(
          "org.apache.ratis." + name, false, RatisInternals.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw missing(name, e);
    }
  }

  private static void requireType(String member, Class<?> expected, Class<?> found) {
    if (!expected.equals(found)) {
      throw new LinkageError(
          "in this version of Ratis, %s has type %s instead of %s"
              .formatted(member, found.getName(), expected.getName()));
    }
  }

  private static LinkageError missing(String name, ReflectiveOperationException cause) {
    return new LinkageError("this version of Ratis has no " + name, cause);
  }
}
