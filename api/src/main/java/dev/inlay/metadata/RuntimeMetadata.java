package dev.inlay.metadata;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a runtime: the fields of Dapr's {@code GetMetadata} that do not belong to a building block.
 *
 * @param appId the application's id
 * @param runtimeVersion the runtime's version
 * @param enabledFeatures the enabled preview features
 * @param components the loaded components
 * @param extended attributes of callers and of the runtime itself
 * @param resiliencies the names of Resiliency resources
 * @param app the connection to the application; null if there is none
 */
public record RuntimeMetadata(
        String appId,
        String runtimeVersion,
        List<String> enabledFeatures,
        List<LoadedComponent> components,
        Map<String, String> extended,
        List<String> resiliencies,
        @Nullable AppConnection app) {

    /**
     * A loaded component.
     *
     * @param capabilities its optional features, as {@code ETAG}
     */
    public record LoadedComponent(String name, String type, String version, List<String> capabilities) {}

    /**
     * The connection to the application.
     *
     * @param maxConcurrency the maximum number of concurrent calls; 0 for no limit
     * @param health its health checks; null if there are none
     */
    public record AppConnection(
            int port,
            String protocol,
            String channelAddress,
            int maxConcurrency,
            @Nullable AppHealth health) {}

    /**
     * The health checks of the application.
     *
     * @param path the path of the check; empty for gRPC
     * @param threshold the number of consecutive failures until it is unhealthy
     */
    public record AppHealth(String path, Duration interval, Duration timeout, int threshold) {}
}
