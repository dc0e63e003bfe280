package dev.inlay.internal.job.model;

import dev.inlay.internal.job.store.StoreException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What a scheduler keeps beside its jobs: pauses, permits and the history of runs. Keys are ordered by their bytes. Calls complete when
 * their changes are durable, and fail with {@link StoreException}. Thread-safe and non-blocking.
 */
public interface DocumentStore {

    /** A text that is never empty, and its key. */
    record Document(String key, String content) {}

    /** The first documents of a range, in the order of their keys. */
    Mono<List<Document>> read(KeyRange range, int limit);

    /** The content of a document; empty if there is none. */
    default Mono<String> get(String key) {
        return read(KeyRange.only(key), 1)
                .flatMapIterable(found -> found)
                .singleOrEmpty()
                .map(Document::content);
    }

    /** All documents of a range, which are read in pages of this size as they are requested. */
    default Flux<Document> scan(KeyRange range, int pageSize) {
        return read(range, pageSize)
                .expand(page -> page.size() < pageSize
                        ? Mono.empty()
                        : read(
                                new KeyRange(
                                        KeyRange.only(page.get(pageSize - 1).key())
                                                .to(),
                                        range.to()),
                                pageSize))
                .concatMapIterable(page -> page, 1);
    }

    /**
     * Stores a document, and returns false instead if the stored one is not as expected.
     *
     * @param expected the stored content; no characters if there must be none; null for any
     * @param expiry from then on, {@link #expire} deletes it
     */
    Mono<Boolean> write(String key, @Nullable String expected, String content, Instant expiry);

    /** Stores documents in place of those with the same keys, in as few writes as the store allows. */
    default Mono<Void> writeAll(List<Document> documents, Instant expiry) {
        return Flux.fromIterable(documents)
                .flatMap(document -> write(document.key(), null, document.content(), expiry), 16)
                .then();
    }

    Mono<Void> delete(KeyRange range);

    /** Deletes the documents that have expired. */
    Mono<Void> expire(Instant now);
}
