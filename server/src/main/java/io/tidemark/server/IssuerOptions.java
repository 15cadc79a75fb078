package io.tidemark.server;

import io.tidemark.node.config.LoadedIssuerConfig;
import io.tidemark.node.config.NodeConfigLoader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command-line flags for an issuer's settings. */
public final class IssuerOptions {
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The YAML configuration file (TIDEMARK_CONFIG).")
  private String config = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "This issuer's name. It need not be unique, but must not be a voter's (default: the host"
              + " name).")
  private @Nullable String name;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "The HTTP listen address (default: 127.0.0.1:8080).")
  private @Nullable String http;

  @Option(
      names = "--advertise",
      paramLabel = "HOST[:PORT]",
      description =
          "The HTTP address that the cluster lists for this issuer (default: that of --http).")
  private @Nullable String advertise;

  @Option(
      names = "--redis",
      paramLabel = "HOST:PORT",
      description = "Also serve the Redis protocol at this address (default: off).")
  private @Nullable String redis;

  @Option(
      names = "--peers",
      paramLabel = "NAME=HOST:PORT,...",
      description = "The Raft addresses of some voters. The issuer learns the others from them.")
  private @Nullable String peers;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "The availability zone that this issuer runs in (default: none).")
  private @Nullable String zone;

  @Option(
      names = "--cors-origins",
      paramLabel = "ORIGIN,...",
      description = "Allow browser requests from these origins, or '*' for all (default: none).")
  private @Nullable String corsOrigins;

  @Option(
      names = "--console",
      paramLabel = "true|false",
      description = "Serve the web console at /console (default: true).")
  private @Nullable String console;

  @Option(
      names = "--outbound-ca-file",
      paramLabel = "FILE",
      description = "Also trust the CAs in this PEM file when connecting to the trace collector.")
  private @Nullable String outboundCaFile;

  @Option(
      names = "--tls-certificate",
      paramLabel = "FILE",
      description =
          "Serve HTTPS with this PEM certificate, optionally followed by its chain (default: plain"
              + " HTTP).")
  private @Nullable String tlsCertificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "The private key of the certificate, in PEM.")
  private @Nullable String tlsKey;

  @Option(
      names = "--peer-tls-mode",
      paramLabel = "MODE",
      description =
          "The TLS mode towards the voters: off (the default), accept, prefer or required.")
  private @Nullable String peerTlsMode;

  @Option(
      names = "--peer-tls-certificate",
      paramLabel = "FILE",
      description = "The issuers' PEM certificate; 'tidemark certs issue --issuer' creates it.")
  private @Nullable String peerTlsCertificate;

  @Option(
      names = "--peer-tls-key",
      paramLabel = "FILE",
      description = "The private key of that certificate, in PEM.")
  private @Nullable String peerTlsKey;

  @Option(
      names = "--peer-tls-authority",
      paramLabel = "FILE",
      description = "The PEM file with the CA that signs members' certificates.")
  private @Nullable String peerTlsAuthority;

  @Option(
      names = "--limit",
      paramLabel = "KEY=VALUE",
      description = "Set a limit, such as hold_millis_max=30000. Repeatable.")
  private Map<String, String> limits = new LinkedHashMap<>();

  /** Accepted only so that the error can say why they don't apply. */
  @Option(
      hidden = true,
      names = {
        "--data-dir",
        "--raft",
        "--join",
        "--cluster-id-file",
        "--root-key-file",
        "--encryption-key-file",
        "--encryption-key-command",
        "--skip-entry",
        "--move",
        "--upgrade",
        "--preferred-leader-zone",
        "--backup-dir",
        "--backup-interval",
        "--backup-retain",
        "--backup-encrypt-to"
      })
  private List<String> ofVoters = new ArrayList<>();

  @Spec private CommandSpec spec;

  /** Resolves the configuration. Flags override environment variables, which override the file. */
  public LoadedIssuerConfig load(Map<String, String> environment) {
    Map<String, String> flags = new LinkedHashMap<>();
    put(flags, "name", name);
    put(flags, "http", http);
    put(flags, "advertise", advertise);
    put(flags, "redis", redis);
    put(flags, "peers", peers);
    put(flags, "zone", zone);
    put(flags, "cors_origins", corsOrigins);
    put(flags, "console", console);
    put(flags, "outbound_ca_file", outboundCaFile);
    put(flags, "tls.certificate", tlsCertificate);
    put(flags, "tls.key", tlsKey);
    put(flags, "peer_tls.mode", peerTlsMode);
    put(flags, "peer_tls.certificate", peerTlsCertificate);
    put(flags, "peer_tls.key", peerTlsKey);
    put(flags, "peer_tls.authority", peerTlsAuthority);

    limits.forEach((key, value) -> flags.put("limits." + key, value));
    if (!ofVoters.isEmpty()) {
      List<String> given = spec.commandLine().getParseResult().expandedArgs();
      for (String flag : spec.findOption("--data-dir").names()) {
        if (given.stream().anyMatch(word -> word.equals(flag) || word.startsWith(flag + "="))) {
          flags.put(flag.substring(2).replace("backup-", "backup.").replace('-', '_'), "given");
        }
      }
    }
    return NodeConfigLoader.loadIssuer(config, flags, environment);
  }

  private static void put(Map<String, String> flags, String key, @Nullable String value) {
    if (value != null) {
      flags.put(key, value);
    }
  }
}
