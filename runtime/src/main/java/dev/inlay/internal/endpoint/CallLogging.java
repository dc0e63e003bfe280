package dev.inlay.internal.endpoint;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.ManifestFields;
import java.util.ArrayList;
import java.util.List;

/**
 * Whether and how API calls are logged: {@code spec.logging.apiLogging} of a Configuration.
 *
 * @param enabled whether they are logged
 * @param obfuscateUrls whether the name of the route is logged instead of the path
 * @param omitHealthChecks whether health checks are omitted
 */
public record CallLogging(boolean enabled, boolean obfuscateUrls, boolean omitHealthChecks) {

    /** No logging. */
    public static final CallLogging OFF = new CallLogging(false, false, false);

    /**
     * Reads the settings of a Configuration.
     *
     * @throws InvalidManifestException with all faults in {@code spec.logging}
     */
    public static CallLogging of(ConfigurationManifest configuration) {
        List<Fault> faults = new ArrayList<>();
        ManifestFields logging = configuration.fields(faults).child("logging").child("apiLogging");
        CallLogging read = new CallLogging(
                logging.flag("enabled"), logging.flag("obfuscateURLs"), logging.flag("omitHealthChecks"));
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return read;
    }

    /** The same settings with logging enabled. */
    public CallLogging withEnabled() {
        return new CallLogging(true, obfuscateUrls, omitHealthChecks);
    }
}
