package io.tidemark.node.cluster.exchange;

import java.util.Map;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.CreateSubchannelArgs;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Helper;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.Subchannel;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer.SubchannelStateListener;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerProvider;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerRegistry;
import org.apache.ratis.thirdparty.io.grpc.NameResolver.ConfigOrError;
import org.apache.ratis.thirdparty.io.grpc.internal.PickFirstLoadBalancerProvider;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingLoadBalancerHelper;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingSubchannel;

/**
 * gRPC's default connection policy, changed to ignore the connections that it has given up.
 *
 * <p>When a host name does not resolve, gRPC 1.82 shuts down the channel's connection (its
 * subchannel), but lets it run for another five seconds. {@code PickFirstLoadBalancer} still takes
 * its state for the channel's. If the name resolves again in that time, a late failure at the
 * former address overrides the working connection, and every request fails for as long as that
 * connection lasts. This class can go once Ratis' copy of gRPC has the fix (grpc-java pull request
 * 12968).
 */
final class GuardedPickFirst extends LoadBalancerProvider {

  private final LoadBalancerProvider standard = new PickFirstLoadBalancerProvider();

  private GuardedPickFirst() {}

  /** Replaces the policy for all channels that have not connected yet, including Ratis' own. */
  static void install() {
    LoadBalancerRegistry.getDefaultRegistry().register(new GuardedPickFirst());
  }

  @Override
  public boolean isAvailable() {
    return true;
  }

  @Override
  public int getPriority() {
    return standard.getPriority() + 1;
  }

  @Override
  public String getPolicyName() {
    return standard.getPolicyName();
  }

  @Override
  public ConfigOrError parseLoadBalancingPolicyConfig(Map<String, ?> config) {
    return standard.parseLoadBalancingPolicyConfig(config);
  }

  @Override
  public LoadBalancer newLoadBalancer(Helper channel) {
    return standard.newLoadBalancer(
        new ForwardingLoadBalancerHelper() {
          @Override
          protected Helper delegate() {
            return channel;
          }

          @Override
          public Subchannel createSubchannel(CreateSubchannelArgs args) {
            return new GuardedSubchannel(channel.createSubchannel(args));
          }
        });
  }

  /** Reports no state after its shutdown. gRPC serializes these calls and the listener's. */
  private static final class GuardedSubchannel extends ForwardingSubchannel {

    private final Subchannel subchannel;
    private boolean shutDown;

    GuardedSubchannel(Subchannel subchannel) {
      this.subchannel = subchannel;
    }

    @Override
    protected Subchannel delegate() {
      return subchannel;
    }

    @Override
    public void start(SubchannelStateListener listener) {
      super.start(state -> {
        if (!shutDown) {
          listener.onSubchannelState(state);
        }
      });
    }

    @Override
    public void shutdown() {
      shutDown = true;
      super.shutdown();
    }
  }
}
