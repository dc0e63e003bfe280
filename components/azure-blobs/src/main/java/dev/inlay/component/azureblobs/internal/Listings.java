package dev.inlay.component.azureblobs.internal;

import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobItemProperties;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.ListBlobsOptions;
import dev.inlay.binding.BindingResponse;
import dev.inlay.internal.binding.Payload;
import dev.inlay.internal.memory.BulkLimits;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Lists blobs, over as many pages as it takes. */
final class Listings {

    private static final int PAGE = 5000;

    /** What an entry holds in memory besides its name, roughly. */
    private static final int ENTRY_BYTES = 2048;

    private record Page(List<BlobItem> items, String next, long total) {}

    private final Container container;

    Listings(Container container) {
        this.container = container;
    }

    Mono<BindingResponse> list(Payload request) {
        Payload include = request.object("include");
        BlobListDetails details = new BlobListDetails()
                .setRetrieveCopy(include.flag("copy"))
                .setRetrieveMetadata(include.flag("metadata"))
                .setRetrieveSnapshots(include.flag("snapshots"))
                .setRetrieveUncommittedBlobs(include.flag("uncommittedBlobs"))
                .setRetrieveDeletedBlobs(include.flag("deleted"));
        int max = request.number("maxResults", 0);
        return BulkLimits.collect(
                        pages(request.text("prefix"), details, request.text("marker"), max > 0 ? max : PAGE),
                        page -> (long) page.items().size() * ENTRY_BYTES)
                .map(pages -> {
                    Page last = pages.get(pages.size() - 1);
                    return BlobBinding.json(
                            pages.stream()
                                    .flatMap(page -> page.items().stream())
                                    .map(Listings::entry)
                                    .toList(),
                            Map.of(
                                    "marker",
                                    last.next(),
                                    "number",
                                    Long.toString(last.total()),
                                    "pagesTraversed",
                                    Integer.toString(pages.size())));
                });
    }

    /** None for an empty prefix, which must not select the whole container. */
    Mono<List<String>> names(String prefix) {
        return prefix.isEmpty()
                ? Mono.just(List.of())
                : BulkLimits.collect(
                        pages(prefix, new BlobListDetails(), "", Integer.MAX_VALUE)
                                .concatMapIterable(Page::items, 1)
                                .map(BlobItem::getName),
                        name -> 2L * name.length() + 256);
    }

    private Flux<Page> pages(String prefix, BlobListDetails details, String marker, int max) {
        Function<Page, Mono<Page>> following = before -> container
                .list(
                        new ListBlobsOptions()
                                .setPrefix(prefix.isEmpty() ? null : prefix)
                                .setDetails(details)
                                .setMaxResultsPerPage((int) Math.min(PAGE, max - before.total())),
                        before.next().isEmpty() ? null : before.next())
                .map(page -> new Page(
                        page.getValue(),
                        Objects.toString(page.getContinuationToken(), ""),
                        before.total() + page.getValue().size()));
        return following
                .apply(new Page(List.of(), marker, 0))
                .expand(page -> page.next().isEmpty() || page.total() >= max ? Mono.empty() : following.apply(page));
    }

    /** With the names of Azure's SDK for Go, which Dapr passes on. */
    private static Map<String, Object> entry(BlobItem item) {
        BlobItemProperties from = item.getProperties();
        Map<String, Object> properties = new LinkedHashMap<>();
        put(properties, "ETag", from.getETag());
        put(properties, "LastModified", from.getLastModified());
        put(properties, "CreationTime", from.getCreationTime());
        put(properties, "BlobType", from.getBlobType());
        put(properties, "ContentLength", from.getContentLength());
        put(properties, "ContentType", from.getContentType());
        put(properties, "ContentEncoding", from.getContentEncoding());
        put(properties, "ContentLanguage", from.getContentLanguage());
        put(properties, "ContentDisposition", from.getContentDisposition());
        put(properties, "ContentMD5", from.getContentMd5());
        put(properties, "CacheControl", from.getCacheControl());
        put(properties, "AccessTier", from.getAccessTier());
        put(properties, "AccessTierInferred", from.isAccessTierInferred());
        put(properties, "AccessTierChangeTime", from.getAccessTierChangeTime());
        put(properties, "ArchiveStatus", from.getArchiveStatus());
        put(properties, "LeaseStatus", from.getLeaseStatus());
        put(properties, "LeaseState", from.getLeaseState());
        put(properties, "LeaseDuration", from.getLeaseDuration());
        put(properties, "ServerEncrypted", from.isServerEncrypted());
        put(properties, "CopyID", from.getCopyId());
        put(properties, "CopyStatus", from.getCopyStatus());
        put(
                properties,
                "CopySource",
                from.getCopySource() == null ? null : from.getCopySource().replaceFirst("\\?.*", ""));
        put(properties, "CopyProgress", from.getCopyProgress());
        put(properties, "CopyCompletionTime", from.getCopyCompletionTime());
        put(properties, "CopyStatusDescription", from.getCopyStatusDescription());
        put(properties, "DeletedTime", from.getDeletedTime());
        put(properties, "RemainingRetentionDays", from.getRemainingRetentionDays());
        Map<String, Object> entry = new LinkedHashMap<>();
        put(entry, "Name", item.getName());
        put(entry, "Deleted", item.isDeleted());
        put(entry, "Snapshot", item.getSnapshot());
        put(entry, "VersionID", item.getVersionId());
        put(entry, "IsCurrentVersion", item.isCurrentVersion());
        put(entry, "Metadata", item.getMetadata());
        put(entry, "Properties", properties);
        return entry;
    }

    private static void put(Map<String, Object> object, String name, @Nullable Object value) {
        if (value instanceof OffsetDateTime time) {
            object.put(name, time.toInstant().toString());
        } else if (value instanceof byte[] bytes) {
            object.put(name, Base64.getEncoder().encodeToString(bytes));
        } else if (value != null) {
            object.put(
                    name,
                    value instanceof Number || value instanceof Boolean || value instanceof Map
                            ? value
                            : value.toString());
        }
    }
}
