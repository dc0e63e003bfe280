package dev.inlay.process.internal.log;

/**
 * The settings of the log.
 *
 * @param threshold the lowest severity that is written
 * @param appId the app id of the application; empty if there is none
 * @param instance the name of the host
 * @param version the version of this program
 */
public record LogSettings(Severity threshold, boolean asJson, String appId, String instance, String version) {

    public LogSettings withThreshold(Severity threshold) {
        return new LogSettings(threshold, asJson, appId, instance, version);
    }

    /** The settings until the command line is parsed. */
    public static LogSettings initial() {
        return new LogSettings(Severity.INFO, false, "", "", "unknown");
    }
}
