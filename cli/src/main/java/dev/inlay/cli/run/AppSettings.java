package dev.inlay.cli.run;

import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The settings of one application, which take precedence over the common settings of its template. */
record AppSettings(SettingValues app, SettingValues common) {

    /** The source of a setting: the application if it has a value, otherwise the common settings. */
    SettingValues source(Setting setting) {
        return app.has(setting) ? app : common;
    }

    @Nullable String text(Setting setting) {
        return source(setting).text(setting);
    }

    /** See {@link SettingValues#address}. */
    @Nullable String address(Setting setting, int defaultPort) {
        return source(setting).address(setting, defaultPort);
    }

    /** The deprecated {@code appSSL} turns a protocol into its variant with TLS. */
    String protocol() {
        String protocol = Objects.requireNonNullElse(text(Setting.APP_PROTOCOL), "http");
        boolean hasTls = Boolean.parseBoolean(text(Setting.APP_SSL));
        return hasTls && (protocol.equals("http") || protocol.equals("grpc")) ? protocol + "s" : protocol;
    }

    /** False for a jar with the starter, and if the user says so. */
    boolean hasSidecar(Path directory) {
        String configured = text(Setting.SIDECAR);
        return configured == null
                ? SidecarPlanner.isNeeded(app.texts(Setting.COMMAND), directory)
                : Boolean.parseBoolean(configured);
    }
}
