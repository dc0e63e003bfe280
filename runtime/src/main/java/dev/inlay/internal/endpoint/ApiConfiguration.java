package dev.inlay.internal.endpoint;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.ManifestFields;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.telemetry.TracingSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of the API in a Configuration, with those of metrics and tracing.
 *
 * @param manifest the whole Configuration
 * @param rules which parts of the API are enabled
 * @param logging whether and how API calls are logged
 */
public record ApiConfiguration(
        ConfigurationManifest manifest,
        ApiRules rules,
        CallLogging logging,
        MetricSettings metrics,
        TracingSettings tracing) {

    private static final Logger LOG = LoggerFactory.getLogger(ApiConfiguration.class);

    /**
     * Reads the settings in a Configuration.
     *
     * @throws InvalidManifestException with all faults in these settings
     */
    public static ApiConfiguration of(Manifests manifests, UnaryOperator<@Nullable String> environment) {
        if (manifests.configurations().isEmpty()) {
            LOG.info("No Configuration found, using the defaults");
        }
        return of(manifests.configuration(), environment);
    }

    /**
     * What a Configuration says.
     *
     * @throws InvalidManifestException with every fault of these parts
     */
    public static ApiConfiguration of(
            ConfigurationManifest configuration, UnaryOperator<@Nullable String> environment) {
        List<Fault> faults = new ArrayList<>();
        ManifestFields spec = configuration.fields(faults);
        ApiConfiguration read = new ApiConfiguration(
                configuration,
                ApiRules.of(configuration),
                CallLogging.of(configuration),
                MetricSettings.of(spec),
                TracingSettings.of(spec, environment));
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return read;
    }
}
