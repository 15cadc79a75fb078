package io.tidemark.tools.ship.kafka;

import io.tidemark.tools.ship.Target;
import io.tidemark.tools.ship.TargetMaker;
import java.util.Properties;

/** The entry point to this package, loaded by reflection. */
public final class KafkaTargetMaker implements TargetMaker {

  /** Called by reflection. */
  public KafkaTargetMaker() {}

  @Override
  public Target make(String address, Properties settings) {
    OAuthAllowList.allow(settings, System.getProperties());
    return new KafkaTarget(KafkaAddress.of(address), settings);
  }
}
