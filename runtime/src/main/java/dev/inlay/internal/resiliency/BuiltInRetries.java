package dev.inlay.internal.resiliency;

import dev.inlay.internal.resiliency.RetrySettings.Constant;
import dev.inlay.internal.resiliency.RetrySettings.Exponential;
import java.time.Duration;
import java.util.Map;

/** Dapr's built-in retry policies. Manifests can refer to them and override all but one. */
final class BuiltInRetries {

    /** The policy that cannot be overridden. */
    static final String PROTECTED = "DaprBuiltInActorNotFoundRetries";

    /** The minimum number of retries of an override. */
    static final int MIN_RETRIES = 3;

    private static final Duration SECOND = Duration.ofSeconds(1);

    static final Map<String, RetrySettings> ALL = Map.of(
            "DaprBuiltInServiceRetries",
            RetrySettings.of(new Constant(SECOND), 3),
            "DaprBuiltInActorRetries",
            RetrySettings.of(new Constant(SECOND), 3),
            "DaprBuiltInActorReminderRetries",
            RetrySettings.of(
                    new Exponential(Exponential.DEFAULT_MAX_INTERVAL, Exponential.DEFAULT_MAX_ELAPSED),
                    RetrySettings.UNLIMITED),
            "DaprBuiltInInitializationRetries",
            RetrySettings.of(new Exponential(SECOND, Duration.ofSeconds(10)), 3),
            PROTECTED,
            RetrySettings.of(new Constant(SECOND), 5));

    private BuiltInRetries() {}
}
