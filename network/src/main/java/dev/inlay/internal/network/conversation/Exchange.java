package dev.inlay.internal.network.conversation;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The connection that an SDK gets for one call. It ends when the caller cancels. */
@FunctionalInterface
public interface Exchange {

    /** The body of a successful response, on a thread that may block. */
    CompletableFuture<byte[]> post(String url, Map<String, List<String>> headers, byte[] body);
}
