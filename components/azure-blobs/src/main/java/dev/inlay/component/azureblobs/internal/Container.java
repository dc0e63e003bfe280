package dev.inlay.component.azureblobs.internal;

import com.azure.core.http.rest.PagedResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.FluxUtil;
import com.azure.storage.blob.BlobContainerAsyncClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.DeleteSnapshotsOptionType;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.models.PublicAccessType;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.sas.BlobSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.common.Utility;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import dev.inlay.azure.internal.AzureAccount;
import dev.inlay.azure.internal.AzureCalls;
import dev.inlay.azure.internal.AzureFailure;
import dev.inlay.azure.internal.AzureHttp;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The calls of one container. */
final class Container {

    /** A blob that was read. */
    record Content(byte[] bytes, String etag, Map<String, String> metadata) {}

    static final Predicate<Throwable> NOT_FOUND = AzureFailure.withCode("BlobNotFound");
    static final int MAX_NAME = 1024;
    private static final int MAX_SEGMENTS = 254;

    private static final Pattern NAME = Pattern.compile("\\$root|\\$web|(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*");

    /** A proxy or the service may resolve dot segments, and reach another container. */
    private static final Pattern ILLEGAL =
            Pattern.compile("[\\x00-\\x1f\\x7f\\x81\\x8d\\x8f\\x90\\x9d]|(^|[/\\\\])\\.\\.?([/\\\\]|\\z)");

    private final String name;
    private final ComponentMetadata metadata;
    private final AzureAccount account;
    private final TimeSource time;
    private final AzureCalls<BlobContainerAsyncClient> calls;

    Container(ComponentContext context) {
        metadata = context.metadata();
        name = metadata.get("containerName");
        if (!NAME.matcher(name).matches()) {
            throw new InvalidComponentException("containerName '" + name
                    + "' is not valid (expected: 3 to 63 lower-case letters, digits and single hyphens between them)");
        }
        account = new AzureAccount(metadata, AzureAccount.Service.BLOB);
        time = context.time();
        calls = new AzureCalls<>(
                "container " + address(),
                Math.max(0, metadata.number("retryCount", 3)),
                time,
                this::client,
                error -> null);
    }

    private BlobContainerAsyncClient client() {
        BlobContainerClientBuilder builder = new BlobContainerClientBuilder()
                .endpoint(account.url())
                .containerName(name)
                .httpClient(AzureHttp.client())
                // The newest version is not in every region and emulator yet.
                .serviceVersion(BlobServiceVersion.V2025_01_05)
                .retryOptions(new RequestRetryOptions(RetryPolicyType.FIXED, 1, (Duration) null, null, null, null));
        account.logIn(builder::credential, builder::credential, builder::credential);
        return builder.buildAsyncClient();
    }

    static boolean isLegal(String blob) {
        return !blob.isEmpty()
                && blob.length() <= MAX_NAME
                && blob.chars().filter(character -> character == '/').count() < MAX_SEGMENTS
                && !ILLEGAL.matcher(blob).find();
    }

    Mono<Void> init() {
        if (metadata.flag("disableEntityManagement")) {
            return calls.initial(client -> Mono.empty());
        }
        String level = metadata.get("publicAccessLevel").toLowerCase(Locale.ROOT);
        return calls.initial(client -> client.createWithResponse(
                        null, level.equals("none") ? null : PublicAccessType.fromString(level)))
                .onErrorComplete(AzureFailure.withCode("ContainerAlreadyExists", "ResourceAlreadyExists"))
                .then();
    }

    /** A signature for a container allows calls of its blobs only. One that has expired fails the authentication. */
    Mono<Void> ping() {
        return calls.once(0, BlobContainerAsyncClient::getProperties)
                .onErrorComplete(AzureFailure.withStatus(403)
                        .and(AzureFailure.withCode("AuthenticationFailed").negate())
                        .and(error -> account.hasSignature()))
                .then();
    }

    /** @param conditions null for none */
    Mono<Void> put(String blob, byte[] content, BlobAttributes attributes, @Nullable BlobRequestConditions conditions) {
        Function<BlobContainerAsyncClient, Mono<Void>> call = client -> client.getBlobAsyncClient(blob)
                .getBlockBlobAsyncClient()
                .uploadWithResponse(new BlockBlobSimpleUploadOptions(BinaryData.fromBytes(content))
                        .setHeaders(attributes.headers)
                        .setContentMd5(attributes.headers.getContentMd5())
                        .setMetadata(attributes.metadata)
                        .setRequestConditions(conditions))
                .then();
        return conditions == null ? calls.repeatable(content.length, call) : calls.once(content.length, call);
    }

    Mono<Content> get(String blob) {
        return calls.repeatable(
                0,
                client -> client.getBlobAsyncClient(blob)
                        .downloadStreamWithResponse(null, null, null, false)
                        .flatMap(response -> FluxUtil.collectBytesInByteBufferStream(response.getValue())
                                .map(bytes -> new Content(
                                        bytes,
                                        response.getDeserializedHeaders().getETag(),
                                        Objects.requireNonNullElse(
                                                response.getDeserializedHeaders()
                                                        .getMetadata(),
                                                Map.of())))));
    }

    /** Succeeds if there is no such blob, and so can be repeated. */
    Mono<Void> deleteIfExists(String blob) {
        return calls.repeatable(0, client -> client.getBlobAsyncClient(blob).deleteWithResponse(null, null))
                .onErrorComplete(NOT_FOUND)
                .then();
    }

    /** Not repeated, because the second attempt would not find the blob. */
    Mono<Void> delete(
            String blob, @Nullable DeleteSnapshotsOptionType snapshots, @Nullable BlobRequestConditions conditions) {
        return calls.once(0, client -> client.getBlobAsyncClient(blob).deleteWithResponse(snapshots, conditions))
                .then();
    }

    /** One page, which may be short or empty although more follow. */
    Mono<PagedResponse<BlobItem>> list(ListBlobsOptions options, @Nullable String marker) {
        return calls.repeatable(
                0, client -> client.listBlobs(options, marker).byPage().take(1).next());
    }

    boolean canSign() {
        return account.hasKey();
    }

    /** A URL from which anybody can read the blob. */
    Mono<String> presign(String blob, Duration validity) {
        return calls.once(
                0,
                client -> Mono.just(url(blob) + "?"
                        + client.getBlobAsyncClient(blob)
                                .generateSas(new BlobServiceSasSignatureValues(
                                        time.now().plus(validity).atOffset(ZoneOffset.UTC),
                                        new BlobSasPermission().setReadPermission(true)))));
    }

    String url(String blob) {
        return account.url() + "/" + name + "/" + Utility.urlEncode(blob);
    }

    String address() {
        return account.address() + "/" + name;
    }

    Mono<Void> close() {
        return calls.close();
    }
}
