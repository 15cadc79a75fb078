package io.tidemark.node.support.objectstore.s3;

import io.tidemark.node.support.objectstore.ArchiveLocation.Bucket;
import io.tidemark.node.support.objectstore.ObjectStore;
import io.tidemark.node.support.objectstore.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Objects under a prefix of a bucket. The server must support {@code If-None-Match: *}. */
final class S3Store implements ObjectStore {
  private static final int PAGE_KEYS_MAX = 1_000;

  private final Bucket bucket;
  private final S3Client client;
  private final RenewedCredentials credentials;
  private final SdkTransport transport;

  /** Takes over the client, and the credentials and the transport that it uses. */
  S3Store(Bucket bucket, S3Client client, RenewedCredentials credentials, SdkTransport transport) {
    this.bucket = bucket;
    this.client = client;
    this.credentials = credentials;
    this.transport = transport;
  }

  @Override
  public boolean putIfAbsent(String key, byte[] bytes) throws IOException {
    return object(key).put(new Body(bytes, bytes.length));
  }

  @Override
  public boolean upload(String key, long sizeBytes, Content content) throws IOException {
    Upload upload = new Upload(object(key), sizeBytes);
    try {
      content.writeTo(upload);
      return upload.complete();
    } finally {
      upload.abortIfIncomplete();
    }
  }

  @Override
  public InputStream download(String key) throws IOException {
    return new Download(object(key));
  }

  @Override
  public List<StoredObject> list(String folder, String after, int limit) throws IOException {
    // Starts after the folder's own key, under which some tools create an empty object.
    String start = after.compareTo(folder) > 0 ? after : folder;
    ListObjectsV2Request.Builder request =
        ListObjectsV2Request.builder()
            .bucket(bucket.name())
            .prefix(bucket.prefix() + folder)
            .delimiter("/")
            .startAfter(bucket.prefix() + start);
    List<StoredObject> objects = new ArrayList<>();
    while (objects.size() < limit) {
      request.maxKeys(Math.min(PAGE_KEYS_MAX, limit - objects.size()));
      ListObjectsV2Response page =
          SdkCalls.call("list " + object(folder), () -> client.listObjectsV2(request.build()));
      // Any other server's 200 would otherwise pass for an empty or a shorter archive.
      if (page.isTruncated() == null
          || (page.isTruncated() && page.nextContinuationToken() == null)) {
        throw new IOException(
            "can't list %s: the response is not an S3 listing; check the endpoint"
                .formatted(object(folder)));
      }
      for (S3Object listed : page.contents()) {
        String key = listed.key().substring(bucket.prefix().length());
        if (key.compareTo(objects.isEmpty() ? start : objects.getLast().key()) < 0) {
          throw new IOException(
              "can't list %s: the store doesn't list in key order, which the archive needs"
                  .formatted(object(folder)));
        }
        objects.add(new StoredObject(key, listed.size(), listed.lastModified()));
      }
      if (!page.isTruncated()) {
        break;
      }
      request.continuationToken(page.nextContinuationToken());
    }
    return objects;
  }

  @Override
  public void delete(String key) throws IOException {
    object(key).delete();
  }

  @Override
  public void close() {
    client.close();
    credentials.close();
    transport.close();
  }

  private RemoteObject object(String key) {
    return new RemoteObject(client, bucket.name(), bucket.prefix() + key);
  }
}
