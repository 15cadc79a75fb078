package io.tidemark.node.support.objectstore.s3;

import static io.tidemark.node.support.objectstore.s3.StoreProcess.LISTED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.tls.TestingAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each source of credentials, against services whose certificate only the archive's CA file covers.
 */
final class CredentialSourcesTest {
  private static final String SSO_PROFILE =
      "[default];sso_session=corp;sso_account_id=1;sso_role_name=r;[sso-session"
          + " corp];sso_region=eu-west-1";
  private static final String USER =
      "[profile user];aws_access_key_id=User;aws_secret_access_key=s";

  @TempDir private static Path home;
  private static FakeAws aws;
  private static String url;
  private static StoreProcess process;

  @BeforeAll
  static void start() throws Exception {
    TestingAuthority authority = new TestingAuthority(home);
    aws = new FakeAws(authority.https("127.0.0.1"));
    url = "https://127.0.0.1:" + aws.port();
    process = new StoreProcess(home, authority.file(), Map.of("AWS_ENDPOINT_URL", url));
    Files.createDirectories(home.resolve(".aws/sso/cache"));
    Files.writeString(home.resolve("token"), "jwt");
  }

  @AfterAll
  static void stop() {
    process.close();
    aws.close();
  }

  @BeforeEach
  void forgetRequests() {
    aws.requests.clear();
  }

  @Test
  void aWebIdentityIsExchangedWithTheArchivesTrust() throws IOException {
    assertEquals(
        LISTED, list("", "aws.roleArn=r", "aws.webIdentityTokenFile=" + home.resolve("token")));
    assertRequest(0, "RoleArn=r", "WebIdentityToken=jwt");
    assertRequest(1, "Credential=AssumeRoleWithWebIdentity/");
  }

  @Test
  void aProfileCanNameAWebIdentity() throws IOException {
    assertEquals(
        LISTED, list("[default];role_arn=r;web_identity_token_file=" + home.resolve("token")));
    assertRequest(1, "Credential=AssumeRoleWithWebIdentity/");
  }

  @Test
  void aRoleIsAssumedInTheArchivesRegionUnlessAwsSettingsNameAnother() throws IOException {
    String profile = USER + ";[default];role_arn=r;source_profile=user;external_id=x";
    assertEquals(LISTED, list(profile));
    assertRequest(0, "Credential=User/", "/eu-north-1/sts/", "ExternalId=x");
    assertRequest(1, "Credential=AssumeRole/", "/eu-north-1/s3/");

    assertEquals(LISTED, list(profile, "aws.region=eu-west-2"));
    assertRequest(2, "/eu-west-2/sts/");
    assertEquals(LISTED, list(profile + ";region=eu-west-3", "aws.region=eu-west-2"));
    assertRequest(4, "/eu-west-3/sts/");
    assertRequest(5, "/eu-north-1/s3/");
  }

  @Test
  void anSsoProfileUsesTheCachedLogin() throws Exception {
    cacheLogin("corp", "2999");
    assertEquals(LISTED, list(SSO_PROFILE));
    assertRequest(0, "account_id=1", "role_name=r", "cached");
    assertRequest(1, "Credential=Sso/");
  }

  @Test
  void anSsoProfileWithoutASessionUsesTheLoginOfItsStartUrl() throws Exception {
    cacheLogin("https://corp.test", "2999");
    assertEquals(
        LISTED,
        list(
            "[default];sso_start_url=https://corp.test;sso_region=eu-west-1;sso_account_id=1;sso_role_name=r"));
    assertRequest(1, "Credential=Sso/");
  }

  @Test
  void anExpiredSsoLoginIsRefreshed() throws Exception {
    cacheLogin("corp", "2020");
    assertEquals(LISTED, list(SSO_PROFILE));
    assertRequest(1, "/federation/", "refreshed");
  }

  @Test
  void aSourceThatFailsGivesWayToTheNext() throws IOException {
    assertEquals(
        LISTED,
        list(
            USER,
            "aws.profile=user",
            "aws.roleArn=refused",
            "aws.webIdentityTokenFile=" + home.resolve("token")));
    assertRequest(1, "Credential=User/");
  }

  @Test
  void aClosedStoreLeavesNoThreadOfItsTokenService() throws IOException {
    assertEquals(LISTED, list(USER + ";[default];role_arn=r;source_profile=user"));
    assertEquals("", process.leakedThread());
  }

  @Test
  void aStoreThatFailsToOpenLeavesNoThread() throws IOException {
    String failure = list("[default];a line that is not a property");
    assertTrue(failure.startsWith("can't open"), failure);
    assertEquals("", process.leakedThread());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          region=eu-west-1                         | found no credentials; set AWS_ACCESS_KEY_ID
          role_arn=refused;source_profile=user     | profile default: the server responded with 403 AccessDenied (not yours)
          role_arn=r;source_profile=other          | there is no profile other
          role_arn=r;source_profile=default        | source_profile leads back to default
          role_arn=r;credential_source=Environment | AWS_ACCESS_KEY_ID
          role_arn=r;credential_source=Ec2InstanceMetadata | IMDS credentials have been disabled
          role_arn=r;web_identity_token_file=/none | /none
          credential_process=echo locked >&2 && exit 3 | locked
          sso_session=corp                         | there is no sso-session corp
          sso_start_url=u;sso_region=r;sso_account_id=1;sso_role_name=r | run 'aws sso login'
          """)
  void aFailureGivesTheReasonOfTheConfiguredSource(String profile, String reason)
      throws IOException {
    String failure = list(USER + ";[default];" + profile);
    assertTrue(failure.contains(reason), failure);
    assertEquals(reason.startsWith("found"), failure.contains("or use an AWS profile"), failure);
  }

  private static String list(String configLines, String... properties) throws IOException {
    Files.writeString(home.resolve(".aws/config"), configLines.replace(';', '\n') + "\n");
    return process.list(url, properties);
  }

  private static void cacheLogin(String name, String expiryYear) throws Exception {
    byte[] hash = MessageDigest.getInstance("SHA-1").digest(name.getBytes(UTF_8));
    Files.writeString(
        home.resolve(".aws/sso/cache/" + HexFormat.of().formatHex(hash) + ".json"),
        """
        {"accessToken":"cached","expiresAt":"%s-01-01T00:00:00Z",
         "startUrl":"https://corp.test","refreshToken":"r","clientId":"c","clientSecret":"s"}\
        """
            .formatted(expiryYear));
  }

  private static void assertRequest(int index, String... parts) {
    assertTrue(
        Stream.of(parts).allMatch(aws.requests.get(index)::contains), aws.requests::toString);
  }
}
