package io.tidemark.replica.ratis;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Sets how long a candidate's {@code LeaderElection} waits for votes. Ratis has no hook for this,
 * and its settings would also delay pre-votes and the followers' timers. So this stands between one
 * {@code LeaderElection} and the server, and passes all other calls through.
 *
 * <p>Ratis also locks the object that this replaces, but only on the election's own thread.
 */
final class CandidateTimeout implements InvocationHandler {

  private final Object server;
  private final LongSupplier voteMillis;

  /** False during a pre-vote. Used by the election's thread. */
  private boolean voting;

  private CandidateTimeout(Object server, LongSupplier voteMillis) {
    this.server = server;
    this.voteMillis = voteMillis;
  }

  /** Generates the proxy's class, so that the first election doesn't wait for that. */
  static void prepare() {
    var _ = newProxy(new Object(), () -> ElectionRounds.USUAL_WAIT);
  }

  /**
   * Applies to the later rounds of the division's current candidacy, if it has one.
   *
   * @param voteMillis called at the start of each vote; may return {@link
   *     ElectionRounds#USUAL_WAIT}
   */
  static synchronized void install(RaftServer.Division division, LongSupplier voteMillis) {
    Object role = RatisInternals.read(RatisInternals.DIVISION_ROLE, division);
    Object election =
        ((AtomicReference<?>) RatisInternals.read(RatisInternals.ROLE_ELECTION, role)).get();
    if (election == null) {
      return;
    }
    Object server = RatisInternals.read(RatisInternals.ELECTION_SERVER, election);
    if (!Proxy.isProxyClass(server.getClass())) {
      RatisInternals.write(RatisInternals.ELECTION_SERVER, election, newProxy(server, voteMillis));
    }
  }

  private static Object newProxy(Object server, LongSupplier voteMillis) {
    Class<?> type = RatisInternals.ELECTION_SERVER.getType();
    return Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, new CandidateTimeout(server, voteMillis));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.equals(RatisInternals.INIT_ELECTION)) {
      voting = ((Enum<?>) arguments[0]).name().equals(RatisInternals.VOTE_PHASE.getName());
    } else if (voting && method.equals(RatisInternals.ELECTION_TIMEOUT)) {
      long millis = voteMillis.getAsLong();
      if (millis != ElectionRounds.USUAL_WAIT) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
      }
    }
    try {
      method.setAccessible(true);
      return method.invoke(server, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
