package dev.inlay.spring;

import dev.inlay.internal.call.MethodLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of background work: jobs, reminders, listeners, bindings and activities.
 *
 * @param concurrency Maximum number of calls of one blocking method that this instance runs at a time for background
 *     work.
 * @param connections Maximum number of background calls that use database transactions at a time; 0 for no limit.
 *     Defaults to a share of the connection pool.
 * @param keepAlive Whether an application with background work keeps running without a web server.
 * @param context Values of the caller's context that are stored with the work.
 */
public record BackgroundProperties(
        @DefaultValue("" + MethodLimits.RECOMMENDED) int concurrency,
        @Nullable Integer connections,
        @DefaultValue("true") boolean keepAlive,
        @DefaultValue Context context) {

    /** @throws IllegalArgumentException if the concurrency is not positive, or the number of connections is negative */
    public BackgroundProperties {
        if (concurrency < 1) {
            throw new IllegalArgumentException("concurrency is " + concurrency + " (expected: at least 1)");
        }
        if (connections != null && connections < 0) {
            throw new IllegalArgumentException(
                    "connections is " + connections + " (expected: at least 1, or 0 for no limit)");
        }
    }

    /**
     * Values of the caller's context that are stored with background work, and restored when it runs.
     *
     * @param mdc Keys of the MDC that are stored with background work.
     * @param baggage Names of the baggage fields that are stored with background work.
     * @param threadLocals Keys of the thread-locals in Micrometer's ContextRegistry that are stored with background work.
     * @param maxSize Maximum size of the context that is stored with one piece of work.
     */
    public record Context(
            @DefaultValue List<String> mdc,
            @DefaultValue List<String> baggage,
            @DefaultValue List<String> threadLocals,
            @DefaultValue("2KB") DataSize maxSize) {}
}
