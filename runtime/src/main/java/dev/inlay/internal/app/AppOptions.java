package dev.inlay.internal.app;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The address and settings of an application that runs in its own process.
 *
 * @param appId the app id, for messages
 * @param address the host it listens on
 * @param port the port it listens on; 0 if it takes no calls
 * @param maxConcurrency how many calls it gets at a time; 0 or less for no limit
 * @param apiToken sent with every call, so that the application can authenticate the runtime; null for none
 * @param health the health check; null for none, the application then counts as healthy
 */
public record AppOptions(
        String appId,
        String address,
        int port,
        Protocol protocol,
        int maxConcurrency,
        @Nullable String apiToken,
        @Nullable HealthCheck health) {

    /** Host and port in URL format. */
    public String authority() {
        return (address.indexOf(':') >= 0 ? "[" + address + "]" : address) + ":" + port;
    }

    /** The protocol of an application. */
    public enum Protocol {
        HTTP,
        HTTPS,
        H2C,
        GRPC,
        GRPCS;

        /** Whether it uses TLS. */
        public boolean isSecure() {
            return this == HTTPS || this == GRPCS;
        }

        /** Whether it is gRPC, not HTTP. */
        public boolean isGrpc() {
            return this == GRPC || this == GRPCS;
        }
    }

    /**
     * Settings of the health check.
     *
     * @param path the path to request; HTTP only
     * @param interval the time between two checks
     * @param timeout how long a response may take; at most the interval
     * @param threshold after how many failures in a row the application is unhealthy
     */
    public record HealthCheck(String path, Duration interval, Duration timeout, int threshold) {

        public HealthCheck {
            if (interval.isNegative() || interval.isZero() || timeout.compareTo(interval) > 0) {
                throw new IllegalArgumentException("the timeout of the application's health check is "
                        + Durations.format(timeout) + " and its interval is " + Durations.format(interval)
                        + " (expected: a positive interval, and a timeout that is not longer)");
            }
            if (threshold < 1) {
                throw new IllegalArgumentException(
                        "the threshold of the application's health check is " + threshold + " (expected: 1 or more)");
            }
        }
    }
}
