package dev.inlay.internal.conversation;

import static dev.inlay.internal.conversation.PromptSizes.sizeOf;

import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recent responses of all models of a runtime. Evicts the least recently used ones to keep its limit of bytes. Thread-safe. */
final class ResponseCache {

    static final long MAX_BYTES = 16 << 20;

    private final TimeSource time;
    private final Map<Key, Entry> entries = new LinkedHashMap<>(0, 0.75f, true);
    private long bytes;

    /** A reloaded component is another model, so it gets no response of the earlier one. */
    private record Key(LanguageModel model, ConversationRequest request) {}

    private record Entry(ConversationResponse response, long storedAt, Duration ttl, long bytes) {}

    ResponseCache(TimeSource time) {
        this.time = time;
    }

    synchronized @Nullable ConversationResponse get(LanguageModel model, ConversationRequest request) {
        Entry entry = entries.get(new Key(model, request));
        return entry != null && time.since(entry.storedAt()).compareTo(entry.ttl()) < 0 ? entry.response() : null;
    }

    synchronized void put(
            LanguageModel model, ConversationRequest request, ConversationResponse response, Duration ttl) {
        long size = sizeOf(request) + sizeOf(response.message());
        // One request must not evict all others.
        if (size > MAX_BYTES / 4) {
            return;
        }
        Entry replaced = entries.put(new Key(model, request), new Entry(response, time.nanoTime(), ttl, size));
        bytes += size - (replaced == null ? 0 : replaced.bytes());
        for (Iterator<Entry> eldest = entries.values().iterator(); bytes > MAX_BYTES; eldest.remove()) {
            bytes -= eldest.next().bytes();
        }
    }

    synchronized void clear() {
        entries.clear();
        bytes = 0;
    }
}
